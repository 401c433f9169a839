package io.trainyard.desktop.control;

import java.util.Comparator;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.layout.Region;
import javafx.scene.text.Font;
import javafx.scene.text.Text;

/** A table of texts whose columns are as wide as their cells. Use it on the JavaFX thread. */
public class TextTable<T> extends TableView<T> {
  /** Measuring is slow, and the widest cell is nearly always among the longest. */
  private static final int MEASURED = 10;

  private static final double PADDING = 30;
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
    Stream<String> longest =
        getItems().stream()
            .map(text)
            .distinct()
            .sorted(Comparator.comparingInt(String::length).reversed())
            .limit(MEASURED);
    double widest =
        Stream.concat(Stream.of(title), longest).mapToDouble(TextTable::width).max().orElse(0);
    column.setPrefWidth(Math.min(MAX_WIDTH, PADDING + widest));
    getColumns().add(column);
  }

  private static double width(String cell) {
    Text text = new Text(cell.replaceAll("\\s+", " "));
    text.setFont(Font.font("Inter SemiBold", 13));
    return text.getLayoutBounds().getWidth();
  }
}
