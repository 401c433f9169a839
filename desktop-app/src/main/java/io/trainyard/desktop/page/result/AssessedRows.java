package io.trainyard.desktop.page.result;

import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.desktop.control.TextTable;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Rows with their answers and the cells that their table had. */
final class AssessedRows extends TextTable<AssessedItem> {
  private final Translations texts;
  private final AssessedItemTexts words;

  AssessedRows(Translations texts, String name) {
    super(name);
    this.texts = texts;
    this.words = new AssessedItemTexts(texts);
  }

  void show(List<AssessedItem> items) {
    getItems().setAll(items);
    getColumns().clear();
    addColumn(texts.get("result.item.place"), item -> words.place(item.place()));
    addColumn(texts.get("result.item.label"), item -> words.label(item.actual()));
    addColumn(texts.get("result.item.answer"), words::answer);
    items.stream()
        .flatMap(item -> cells(item).keySet().stream())
        .distinct()
        .forEach(name -> addColumn(name, item -> cells(item).getOrDefault(name, "")));
  }

  private static Map<String, String> cells(AssessedItem item) {
    return Optional.ofNullable(item.place().item()).map(ItemSample::cells).orElse(Map.of());
  }
}
