package io.trainyard.desktop.page.runs;

import io.trainyard.desktop.control.TableColumns;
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
final class RunsTable extends TableView<RunRow> {
  private static final double ROW_HEIGHT = 40;

  private final FittingColumns fitting;

  RunsTable(String title, RunRows rows, List<TableColumn<RunRow, ?>> columns) {
    getColumns().setAll(columns);
    fitting = new FittingColumns(this);
    setId("runs-table");
    setFixedCellSize(ROW_HEIGHT);
    getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
    setAccessibleText(title);
    setItems(rows.shown());
    // The rows sort themselves. Not a change listener: both directions have equal comparators.
    setSortPolicy(view -> true);
    comparatorProperty().addListener(changed -> rows.sortBy(order()));
    rows.sortBy(order());
    columns.stream()
        .filter(column -> column.getId().equals(RunsTableColumns.NAME))
        .forEach(name -> TableColumns.fillWidth(this, name, RunsTableColumns.NAME_WIDTH));
    columns.stream()
        .filter(column -> column.getId().equals(RunsTableColumns.SCORE))
        .forEach(score -> TableColumns.sortBestFirst(this, score));
  }

  private RunRowOrder order() {
    // Reading the property also makes it report its next change.
    if (getComparator() == null) {
      return new RunRowOrder(null);
    }
    return new RunRowOrder(
        getSortOrder().stream()
            .filter(RunColumn.class::isInstance)
            .map(column -> ((RunColumn) column).order())
            .reduce(Comparator::thenComparing)
            .orElse(null));
  }

  void showOwners(boolean shown) {
    getColumns().stream().filter(RunsTable::isOwner).forEach(column -> column.setVisible(shown));
  }

  private static boolean isOwner(TableColumn<RunRow, ?> column) {
    return column.getId().equals(RunsTableColumns.OWNER);
  }

  FittingColumns fitting() {
    return fitting;
  }

  /** The rows that the user has selected, not those that are checked. */
  List<RunRow> selected() {
    return getSelectionModel().getSelectedItems();
  }

  /** Lets a plain click open a row, and gives each row a context menu. */
  void enableRows(Consumer<RunRow> open, Function<RunRow, List<MenuItem>> menu) {
    setRowFactory(view -> row(open, menu));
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
    return getColumns().stream()
        .filter(column -> !column.getText().isEmpty() && !isOwner(column))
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

  /** Runs the action whenever the user has chosen another order. */
  void onSorted(Runnable changed) {
    getSortOrder()
        .addListener((ListChangeListener<TableColumn<RunRow, ?>>) change -> changed.run());
  }
}
