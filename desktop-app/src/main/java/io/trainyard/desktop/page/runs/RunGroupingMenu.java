package io.trainyard.desktop.page.runs;

import io.trainyard.contract.internal.runs.RunField;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.shared.runs.FieldTexts;
import io.trainyard.desktop.shared.runs.RunGrouping;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;

/** Chooses which runs share a row of the table. */
final class RunGroupingMenu {
  private final Translations texts;
  private final FieldTexts names;
  private final Supplier<List<RunField>> fields;
  private final Consumer<RunGrouping> onChange;
  private final MenuButton node;
  private RunGrouping chosen = new RunGrouping.BySearch();

  /** At first, the trials of a search share a row. */
  RunGroupingMenu(
      FieldTexts names, Supplier<List<RunField>> fields, Consumer<RunGrouping> onChange) {
    this.texts = names.texts();
    this.names = names;
    this.fields = fields;
    this.onChange = onChange;
    this.node = RunFilterBar.chip(this::items);
    node.setId("runs-grouping");
    node.setText(title());
  }

  MenuButton node() {
    return node;
  }

  RunGrouping chosen() {
    return chosen;
  }

  /** Chooses the grouping with this id, which can be that of a field. */
  void choose(String id) {
    choose(
        Stream.<RunGrouping>of(new RunGrouping.None(), new RunGrouping.BySearch())
            .filter(grouping -> grouping.id().equals(id))
            .findAny()
            .orElseGet(() -> new RunGrouping.ByField(RunField.parse(id), names)));
  }

  private void choose(RunGrouping next) {
    chosen = next;
    node.setText(title());
    Nodes.mark(node, "on", !(next instanceof RunGrouping.BySearch));
    onChange.accept(next);
  }

  private String title() {
    return texts.get("runs.groupBy", name(chosen));
  }

  private String name(RunGrouping grouping) {
    if (grouping instanceof RunGrouping.ByField by) {
      return names.label(by.field());
    }
    return texts.get(
        grouping instanceof RunGrouping.None ? "runs.groupBy.none" : "runs.groupBy.search");
  }

  private List<MenuItem> items() {
    List<RunGrouping> offered =
        new ArrayList<>(List.of(new RunGrouping.BySearch(), new RunGrouping.None()));
    fields.get().forEach(field -> offered.add(new RunGrouping.ByField(field, names)));
    return offered.stream()
        .map(grouping -> Buttons.menuItem(name(grouping), () -> choose(grouping)))
        .toList();
  }
}
