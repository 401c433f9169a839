package io.trainyard.desktop.page.result;

import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.layout.Region;

/** Rows with their answers and the cells that their table had. */
final class AssessedRows extends TableView<AssessedItem> {
  private static final double CHARACTER_WIDTH = 7.5;
  private static final double PADDING = 26;
  private static final double MAX_WIDTH = 640;

  private final Translations texts;
  private final AssessedItemTexts words;

  AssessedRows(Translations texts, String name) {
    this.texts = texts;
    this.words = new AssessedItemTexts(texts);
    setAccessibleText(name);
    setPlaceholder(new Region());
    getStyleClass().add("assessed-rows");
  }

  void show(List<AssessedItem> items) {
    getItems().setAll(items);
    getColumns().clear();
    add(texts.get("result.item.place"), item -> words.place(item.place()));
    add(texts.get("result.item.label"), AssessedItem::actual);
    add(texts.get("result.item.answer"), words::answer);
    items.stream()
        .flatMap(item -> cells(item).keySet().stream())
        .distinct()
        .forEach(
            name -> add(name, item -> cells(item).getOrDefault(name, "").replaceAll("\\s+", " ")));
  }

  private static Map<String, String> cells(AssessedItem item) {
    return Optional.ofNullable(item.place().item()).map(ItemSample::cells).orElse(Map.of());
  }

  private void add(String title, Function<AssessedItem, String> text) {
    TableColumn<AssessedItem, String> column = new TableColumn<>(title);
    column.setCellValueFactory(cell -> new ReadOnlyStringWrapper(text.apply(cell.getValue())));
    column.setSortable(false);
    column.setReorderable(false);
    int longest =
        getItems().stream().map(text).mapToInt(String::length).reduce(title.length(), Math::max);
    column.setPrefWidth(Math.min(MAX_WIDTH, PADDING + CHARACTER_WIDTH * longest));
    getColumns().add(column);
  }
}
