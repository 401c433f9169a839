package io.trainyard.desktop.page.runs;

import io.trainyard.contract.internal.runs.RunField;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.page.runs.ColumnChooser.Choice;
import io.trainyard.desktop.shared.runs.FieldTexts;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TableColumn;
import javafx.scene.control.ToggleButton;

/** What users can do with the columns: choose them, and filter, group and plot by each. */
record ColumnCommands(
    FieldTexts names,
    RunsTable table,
    FieldColumns columns,
    RunFilterBar filters,
    RunGroupingMenu grouping,
    TableWithCharts charts,
    ToggleButton tools,
    Runnable onChange) {

  /** The columns of the table, and then all other fields of these runs. */
  List<Choice> choices(List<RunView> runs) {
    Stream<Choice> present =
        table.getColumns().stream()
            .filter(column -> !column.getText().isEmpty())
            .filter(column -> !column.getId().equals(RunsTableColumns.OWNER))
            .map(column -> Choice.of(column.getText(), column.isVisible(), on -> show(column, on)));
    Stream<Choice> others =
        RunField.available(runs).stream()
            .filter(field -> table.columnOf(field).isEmpty())
            .map(field -> Choice.of(names.label(field), false, on -> show(columns.add(field), on)));
    return Stream.concat(present, others).toList();
  }

  private void show(TableColumn<RunRow, ?> column, boolean visible) {
    table.decide(column, visible);
    onChange.run();
  }

  /** The menu of a column's heading. */
  List<MenuItem> items(TableColumn<RunRow, ?> column) {
    List<MenuItem> items = new ArrayList<>();
    RunColumn.fieldOf(column)
        .ifPresent(field -> {
          items.add(item("filter", () -> filter(field)));
          items.add(item("group", () -> grouping.choose(field.id())));
          items.add(item("x", () -> charts.scatter().plotAsX(field)));
          items.add(item("y", () -> charts.scatter().plotAsY(field)));
        });
    items.add(item("hide", () -> show(column, false)));
    return items;
  }

  /** Offers a filter on each visible column. */
  MenuButton filterMenu() {
    MenuButton menu =
        RunFilterBar.chip(() ->
            columns.shown().stream()
                .map(field -> Buttons.menuItem(names.label(field), () -> filter(field)))
                .toList());
    menu.setText(names.texts().get("runs.addCondition"));
    return menu;
  }

  /** Keeps the column, which would go once all matching runs have the same value. */
  private void filter(RunField field) {
    show(columns.add(field), true);
    filters.addCondition(field);
  }

  private MenuItem item(String key, Runnable action) {
    return Buttons.menuItem(
        names.texts().get("runs.heading." + key),
        () -> {
          // The bar with the filters shows what was chosen, and takes it back.
          tools.setSelected(tools.isSelected() || !key.equals("hide"));
          action.run();
        });
  }
}
