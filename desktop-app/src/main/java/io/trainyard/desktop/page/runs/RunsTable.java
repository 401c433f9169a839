package io.trainyard.desktop.page.runs;

import io.trainyard.desktop.control.BestFirstColumn;
import io.trainyard.desktop.control.FillingColumn;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.collections.ListChangeListener;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SelectionMode;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.input.MouseButton;

/** The table of runs and groups: its columns, its order and its rows. */
final class RunsTable {
  private static final double ROW_HEIGHT = 40;

  private final TableView<RunRow> node = new TableView<>();
  private final FittingColumns fitting;

  RunsTable(String title, RunRows rows, List<TableColumn<RunRow, ?>> columns) {
    node.getColumns().setAll(columns);
    fitting = new FittingColumns(node);
    node.setId("runs-table");
    node.setFixedCellSize(ROW_HEIGHT);
    node.getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
    node.setAccessibleText(title);
    node.setItems(rows.shown());
    // The rows sort themselves. Not a change listener: both directions have equal comparators.
    node.setSortPolicy(view -> true);
    node.comparatorProperty().addListener(changed -> rows.sortBy(order()));
    rows.sortBy(order());
    columns.stream()
        .filter(column -> column.getId().equals(RunsTableColumns.NAME))
        .forEach(name -> FillingColumn.enable(node, name, RunsTableColumns.NAME_WIDTH));
    columns.stream()
        .filter(column -> column.getId().equals(RunsTableColumns.SCORE))
        .forEach(score -> BestFirstColumn.enable(node, score));
  }

  private RunRowOrder order() {
    // Reading the property also makes it report its next change.
    if (node.getComparator() == null) {
      return new RunRowOrder(null);
    }
    return new RunRowOrder(
        node.getSortOrder().stream()
            .filter(RunColumn.class::isInstance)
            .map(column -> ((RunColumn) column).order())
            .reduce(Comparator::thenComparing)
            .orElse(null));
  }

  FittingColumns fitting() {
    return fitting;
  }

  TableView<RunRow> node() {
    return node;
  }

  /** The rows that the user has selected, not those that are checked. */
  List<RunRow> selected() {
    return node.getSelectionModel().getSelectedItems();
  }

  /**
   * Makes the rows react to the mouse.
   *
   * @param open called with a row that was clicked without a key
   * @param menu creates the context menu of a row
   */
  void enableRows(Consumer<RunRow> open, Function<RunRow, List<MenuItem>> menu) {
    node.setRowFactory(view -> row(open, menu));
  }

  private static TableRow<RunRow> row(
      Consumer<RunRow> open, Function<RunRow, List<MenuItem>> menu) {
    TableRow<RunRow> row = new TableRow<>();
    row.setOnMouseClicked(
        event -> {
          if (event.getButton() == MouseButton.PRIMARY
              && !event.isShortcutDown()
              && !event.isShiftDown()
              && !row.isEmpty()) {
            open.accept(row.getItem());
          }
        });
    ContextMenu popup = new ContextMenu(new MenuItem(""));
    popup.setOnShowing(event -> popup.getItems().setAll(menu.apply(row.getItem())));
    row.emptyProperty().addListener((o, before, now) -> row.setContextMenu(now ? null : popup));
    return row;
  }

  /** An item for each column with a title, which shows or hides it. */
  List<MenuItem> columnItems(Runnable onChange) {
    return node.getColumns().stream()
        .filter(column -> !column.getText().isEmpty())
        .map(
            column -> {
              CheckMenuItem item = new CheckMenuItem(column.getText());
              item.selectedProperty().bindBidirectional(column.visibleProperty());
              item.setOnAction(
                  event -> {
                    fitting.chosen(column);
                    onChange.run();
                  });
              return (MenuItem) item;
            })
        .toList();
  }

  /** Calls this whenever the user has chosen another order. */
  void onSorted(Runnable changed) {
    node.getSortOrder()
        .addListener((ListChangeListener<TableColumn<RunRow, ?>>) change -> changed.run());
  }
}
