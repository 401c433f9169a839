package io.trainyard.desktop.page.result;

import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.desktop.page.change.DatasetChanges;
import io.trainyard.desktop.page.change.Review;
import io.trainyard.desktop.page.change.ReviewTable;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Rows with their answers and the cells that their table had. */
final class AssessedRows extends ReviewTable<AssessedItem> {
  private final Translations texts;
  private final AssessedItemTexts words;

  AssessedRows(DatasetChanges changes, String name) {
    super(changes, name, item -> Review.of(changes, item));
    this.texts = changes.context().texts();
    this.words = new AssessedItemTexts(texts);
  }

  void show(List<AssessedItem> items) {
    getItems().setAll(items);
    getColumns().clear();
    addColumn(texts.get("result.item.place"), item -> words.place(item.place()));
    addColumn(texts.get("result.item.label"), item -> words.label(item.actual()));
    addColumn(texts.get("result.item.answer"), words::answer);
    addButtons(texts.get("change.rightLabel"));
    items.stream()
        .flatMap(item -> cells(item).keySet().stream())
        .distinct()
        .forEach(name -> addColumn(name, item -> cells(item).getOrDefault(name, "")));
  }

  static Map<String, String> cells(AssessedItem item) {
    return Optional.ofNullable(item.place().item()).map(ItemSample::cells).orElse(Map.of());
  }
}
