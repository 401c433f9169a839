package io.trainyard.desktop.page.runs;

import io.trainyard.contract.internal.runs.RunField;
import io.trainyard.desktop.control.TableColumns;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.collections.ListChangeListener;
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

  /** The ids of the columns that are hidden if the table is too narrow, in this order. */
  private static final List<String> DISPENSABLE =
      List.of("lossCurve", "took", "model", "progress", "labels", "submitted", "project");

  private static final double SCROLL_BAR = 16;
  private static final double NARROW = 600;

  /** The columns that are shown whenever there is room. */
  private final Set<String> automatic = new HashSet<>();

  private final Set<String> wanted = new HashSet<>();

  private List<String> firstToHide = List.of();
  private boolean fitting;
  private Function<TableColumn<RunRow, ?>, List<MenuItem>> headingMenu = column -> List.of();

  RunsTable(String title, RunRows rows, List<TableColumn<RunRow, ?>> columns) {
    getColumns()
        .addListener(
            (ListChangeListener<TableColumn<RunRow, ?>>)
                change -> getColumns().forEach(this::giveMenu));
    getColumns().setAll(columns);
    widthProperty().addListener((o, before, now) -> fit());
    columns.forEach(column -> column.visibleProperty().addListener((o, before, now) -> fit()));
    setId("runs-table");
    setFixedCellSize(ROW_HEIGHT);
    getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
    setAccessibleText(title);
    setItems(rows.shown());
    // The rows sort themselves. Not a change listener: both directions have equal comparators.
    setSortPolicy(view -> true);
    comparatorProperty().addListener(changed -> rows.sortBy(order()));
    rows.sortBy(order());
    TableColumns.fillWidth(this, column(RunsTableColumns.NAME), RunsTableColumns.NAME_WIDTH);
    TableColumns.sortBestFirst(this, column(RunsTableColumns.SCORE));
  }

  TableColumn<RunRow, ?> column(String id) {
    return getColumns().stream()
        .filter(column -> column.getId().equals(id))
        .findAny()
        .orElseThrow();
  }

  Optional<TableColumn<RunRow, ?>> columnOf(RunField field) {
    return getColumns().stream().filter(column -> field.equals(column.getUserData())).findAny();
  }

  /** Sets what the context menu of each heading offers. */
  void enableHeadings(Function<TableColumn<RunRow, ?>, List<MenuItem>> menu) {
    headingMenu = menu;
  }

  private void giveMenu(TableColumn<RunRow, ?> column) {
    if (column.getContextMenu() == null && !column.getText().isEmpty()) {
      ContextMenu menu = new ContextMenu(new MenuItem(""));
      menu.setOnShowing(event -> menu.getItems().setAll(headingMenu.apply(column)));
      column.setContextMenu(menu);
    }
  }

  /** Names further columns that are hidden if the table is too narrow, before the usual ones. */
  void hideFirst(List<String> ids) {
    firstToHide = ids;
    fit();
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

  /** The ids of the columns about which the user has decided. */
  Set<String> wanted() {
    return wanted;
  }

  /** Whether the column is hidden for another reason than a lack of space. */
  boolean isHidden(TableColumn<RunRow, ?> column) {
    return !column.isVisible() && !automatic.contains(column.getId());
  }

  /** Hides the least important columns that do not fit, unless the user has asked for them. */
  private void fit() {
    if (getWidth() == 0 || fitting) {
      return;
    }
    fitting = true;
    // Beside the charts, the state would leave no room for any result.
    List<String> dispensable =
        Stream.of(
                firstToHide,
                DISPENSABLE,
                getWidth() < NARROW ? List.of("state") : List.<String>of())
            .flatMap(List::stream)
            .distinct()
            .toList();
    List<TableColumn<RunRow, ?>> shown =
        getColumns().stream().filter(column -> !isHidden(column)).toList();
    double excess = shown.stream().mapToDouble(RunsTable::width).sum() + SCROLL_BAR - getWidth();
    shown.stream()
        .filter(column -> !dispensable.contains(column.getId()))
        .forEach(column -> column.setVisible(true));
    automatic.retainAll(dispensable);
    for (String id : dispensable) {
      for (TableColumn<RunRow, ?> column : shown) {
        if (column.getId().equals(id) && !wanted.contains(id)) {
          automatic.add(id);
          column.setVisible(excess <= 0);
          excess -= width(column);
        }
      }
    }
    fitting = false;
  }

  private static double width(TableColumn<RunRow, ?> column) {
    return column.getId().equals(RunsTableColumns.NAME)
        ? RunsTableColumns.NAME_WIDTH
        : column.getWidth();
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
    row.setOnMouseClicked(event -> {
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

  /** Shows or hides a column for good, whatever the runs and the width are. */
  void decide(TableColumn<RunRow, ?> column, boolean visible) {
    automatic.remove(column.getId());
    wanted.add(column.getId());
    column.setVisible(visible);
    fit();
  }

  /** Runs the action whenever the user has chosen another order. */
  void onSorted(Runnable changed) {
    getSortOrder()
        .addListener((ListChangeListener<TableColumn<RunRow, ?>>) change -> changed.run());
  }
}
