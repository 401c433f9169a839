package io.trainyard.desktop.page.runs;

import io.trainyard.contract.internal.runs.RunField;
import io.trainyard.contract.internal.runs.RunField.Logged;
import io.trainyard.desktop.preferences.DesktopSettingsStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javafx.scene.control.TableColumn;
import org.jspecify.annotations.Nullable;

/** Saves columns, sort order and filter of the runs table. */
record RunsTablePreferences(
    DesktopSettingsStore preferences, RunsTable table, FieldColumns fields) {
  /** The columns that version 0.7.0 had for settings and results, and the ids of their fields. */
  private static final Map<String, String> RENAMED =
      Map.of("rate", "learningRate", "batch", "batchSize", "loss", "last:" + Logged.TEST_LOSS);

  private static final String NAME = "runs.table";

  /** The layout as saved in desktop.json; columns are identified by id. */
  record TableLayout(
      List<String> order,
      Map<String, Double> widths,
      List<String> hidden,
      @Nullable String sortedBy,
      boolean descending,
      RunFilter filter,
      List<String> wanted) {
    static final TableLayout FIRST =
        new TableLayout(List.of(), Map.of(), List.of(), null, false, RunFilter.ALL, List.of());

    TableLayout {
      order = renamed(order);
      sortedBy = sortedBy == null ? null : RENAMED.getOrDefault(sortedBy, sortedBy);
      widths = widths == null ? Map.of() : Map.copyOf(widths);
      hidden = renamed(hidden);
      wanted = renamed(wanted);
      filter = filter == null ? RunFilter.ALL : filter;
    }

    private static List<String> renamed(@Nullable List<String> ids) {
      return ids == null
          ? List.of()
          : ids.stream().map(id -> RENAMED.getOrDefault(id, id)).toList();
    }
  }

  /** Restores the columns and returns the saved filter. */
  RunFilter restore() {
    TableLayout layout = preferences.view(NAME, TableLayout.class, TableLayout.FIRST);
    if (layout.order().isEmpty()) {
      return layout.filter();
    }
    List<String> fixed = table.getColumns().stream().map(TableColumn::getId).toList();
    Stream.concat(layout.wanted().stream(), Stream.ofNullable(layout.sortedBy()))
        .filter(id -> !fixed.contains(id))
        .forEach(id -> fields.add(RunField.parse(id)));
    List<TableColumn<RunRow, ?>> columns = new ArrayList<>(table.getColumns());
    table.wanted().addAll(layout.wanted());
    columns.sort(Comparator.comparingInt(column -> position(layout, column)));
    table.getColumns().setAll(columns);
    for (TableColumn<RunRow, ?> column : columns) {
      column.setVisible(!layout.hidden().contains(column.getId()));
      Double width = layout.widths().get(column.getId());
      if (width != null) {
        column.setPrefWidth(width);
      }
      if (column.getId().equals(layout.sortedBy())) {
        table.getSortOrder().setAll(List.of(column));
        column.setSortType(
            layout.descending() ? TableColumn.SortType.DESCENDING : TableColumn.SortType.ASCENDING);
      }
    }
    return layout.filter();
  }

  private static int position(TableLayout layout, TableColumn<RunRow, ?> column) {
    int known = layout.order().indexOf(column.getId());
    return known < 0 ? Integer.MAX_VALUE : known;
  }

  void save(RunFilter filter) {
    Map<String, Double> widths = new HashMap<>();
    table.getColumns().forEach(column -> widths.put(column.getId(), column.getWidth()));
    TableColumn<RunRow, ?> sorted =
        table.getSortOrder().isEmpty() ? null : table.getSortOrder().get(0);
    preferences.remember(
        NAME,
        new TableLayout(
            table.getColumns().stream().map(TableColumn::getId).toList(),
            widths,
            table.getColumns().stream().filter(table::isHidden).map(TableColumn::getId).toList(),
            sorted == null ? null : sorted.getId(),
            sorted != null && sorted.getSortType() == TableColumn.SortType.DESCENDING,
            filter,
            List.copyOf(table.wanted())));
  }
}
