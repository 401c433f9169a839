package io.trainyard.desktop.page.runs;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;

/**
 * Hides the least important columns while the table is too narrow for them, except those that the
 * user has asked for.
 */
final class FittingColumns {
  /** The ids of the columns that make room, in this order. */
  private static final List<String> DISPENSABLE =
      List.of("rate", "lossCurve", "took", "model", "progress", "labels", "submitted");

  private static final double SCROLL_BAR = 16;

  private final TableView<RunRow> table;

  /** The columns that are shown whenever there is room. */
  private final Set<String> automatic = new HashSet<>();

  private final Set<String> wanted = new HashSet<>();

  FittingColumns(TableView<RunRow> table) {
    this.table = table;
    table.widthProperty().addListener((o, before, now) -> fit());
    table.getColumns().stream()
        .filter(column -> !DISPENSABLE.contains(column.getId()))
        .forEach(column -> column.visibleProperty().addListener((o, before, now) -> fit()));
  }

  /** Notes that the user has shown or hidden a column. */
  void chosen(TableColumn<RunRow, ?> column) {
    automatic.remove(column.getId());
    wanted.add(column.getId());
    fit();
  }

  /** The ids of the columns about which the user has decided. */
  Set<String> wanted() {
    return wanted;
  }

  /** Whether the column is hidden for another reason than a lack of space. */
  boolean isHidden(TableColumn<RunRow, ?> column) {
    return !column.isVisible() && !automatic.contains(column.getId());
  }

  private void fit() {
    if (table.getWidth() == 0) {
      return;
    }
    List<TableColumn<RunRow, ?>> shown =
        table.getColumns().stream().filter(column -> !isHidden(column)).toList();
    double excess =
        shown.stream().mapToDouble(FittingColumns::width).sum() + SCROLL_BAR - table.getWidth();
    for (String id : DISPENSABLE) {
      for (TableColumn<RunRow, ?> column : shown) {
        if (column.getId().equals(id) && !wanted.contains(id)) {
          automatic.add(id);
          column.setVisible(excess <= 0);
          excess -= width(column);
        }
      }
    }
  }

  private static double width(TableColumn<RunRow, ?> column) {
    return column.getId().equals(RunsTableColumns.NAME)
        ? RunsTableColumns.NAME_WIDTH
        : column.getWidth();
  }
}
