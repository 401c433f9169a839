package io.trainyard.desktop.page.runs;

import io.trainyard.contract.internal.runs.RunField;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.control.TableColumns;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import javafx.scene.control.TableColumn;

/**
 * Adds and removes the table's columns for settings and metrics. One stays while it is automatic or
 * sorted by, or if the user has decided about it. Use it on the JavaFX thread.
 */
final class FieldColumns {
  private final RunsTable table;
  private final Function<RunField, RunColumn> factory;
  private final Map<RunField, RunColumn> created = new HashMap<>();
  private AutomaticFields automatic = AutomaticFields.NONE;
  private List<Object> basis = List.of();

  FieldColumns(RunsTable table, Function<RunField, RunColumn> factory) {
    this.table = table;
    this.factory = factory;
  }

  /** Chooses the automatic columns for these runs, of which the newest is first. */
  void update(List<RunView> runs, List<String> goals) {
    Map<List<Object>, RunView> different = new LinkedHashMap<>();
    runs.forEach(run -> different.putIfAbsent(AutomaticFields.basis(run), run));
    List<Object> now = List.of(different.keySet(), goals);
    // Without runs, the columns stay for when the filter matches again.
    if (runs.isEmpty() || now.equals(basis)) {
      return;
    }
    basis = now;
    AutomaticFields next = AutomaticFields.of(different.values(), goals);
    if (!next.equals(automatic)) {
      automatic = next;
      table.getColumns().removeAll(created.values().stream().filter(this::isUnused).toList());
      next.fields().forEach(this::add);
      table.hideFirst(next.dispensable());
    }
  }

  private boolean isUnused(RunColumn column) {
    return !automatic.fields().contains(RunColumn.fieldOf(column).orElseThrow())
        && !table.wanted().contains(column.getId())
        && !table.getSortOrder().contains(column);
  }

  /** Returns the column of a field. New ones follow the score, which they must not push away. */
  TableColumn<RunRow, ?> add(RunField field) {
    return table
        .columnOf(field)
        .orElseGet(() -> {
          RunColumn column = created.computeIfAbsent(field, this::create);
          column.setVisible(true);
          List<TableColumn<RunRow, ?>> all = table.getColumns();
          int place = all.indexOf(table.column(RunsTableColumns.SCORE)) + 1;
          while (place < all.size() && RunColumn.fieldOf(all.get(place)).isPresent()) {
            place++;
          }
          all.add(place, column);
          return column;
        });
  }

  private RunColumn create(RunField field) {
    RunColumn column = factory.apply(field);
    if (field.highestFirst()) {
      TableColumns.sortBestFirst(table, column);
    }
    return column;
  }

  /** The fields of the columns that are visible, from left to right. */
  List<RunField> shown() {
    return table.getVisibleLeafColumns().stream()
        .flatMap(column -> RunColumn.fieldOf(column).stream())
        .toList();
  }
}
