package io.trainyard.desktop.control;

import java.util.function.Function;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.layout.Region;

/** A table of texts whose columns are as wide as their cells. Use it on the JavaFX thread. */
public class TextTable<T> extends TableView<T> {
  private static final double CHARACTER_WIDTH = 7.5;
  private static final double PADDING = 26;
  private static final double MAX_WIDTH = 640;

  /**
   * Creates the table without columns.
   *
   * @param name for screen readers
   */
  public TextTable(String name) {
    setAccessibleText(name);
    setPlaceholder(new Region());
    getStyleClass().add("assessed-rows");
  }

  /** Adds a column that fits the current items. Line breaks become spaces. */
  public void addColumn(String title, Function<T, String> text, String... styles) {
    TableColumn<T, String> column = new TableColumn<>(title);
    column.setCellValueFactory(
        cell -> new ReadOnlyStringWrapper(text.apply(cell.getValue()).replaceAll("\\s+", " ")));
    column.setSortable(false);
    column.setReorderable(false);
    column.getStyleClass().addAll(styles);
    int longest =
        getItems().stream().map(text).mapToInt(String::length).reduce(title.length(), Math::max);
    column.setPrefWidth(Math.min(MAX_WIDTH, PADDING + CHARACTER_WIDTH * longest));
    getColumns().add(column);
  }
}
