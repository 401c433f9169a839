package io.trainyard.desktop.page.runs;

import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.shared.runs.RunGrouping;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;

/** Chooses which runs share a row of the table. */
final class RunGroupingMenu {
  private final Translations texts;
  private final RunSettings settings;
  private final Supplier<List<RunView>> runs;
  private final Consumer<RunGrouping> onChange;
  private final MenuButton node;
  private RunGrouping chosen = new RunGrouping.BySearch();

  /** At first, the trials of a search share a row. */
  RunGroupingMenu(
      Translations texts,
      RunSettings settings,
      Supplier<List<RunView>> runs,
      Consumer<RunGrouping> onChange) {
    this.texts = texts;
    this.settings = settings;
    this.runs = runs;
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

  /** Chooses the grouping with this id; the usual one if there is none. */
  void choose(String id) {
    RunGrouping none = new RunGrouping.None();
    choose(
        id.equals(none.id())
            ? none
            : settings
                .find(id)
                .<RunGrouping>map(RunGrouping.BySetting::new)
                .orElseGet(RunGrouping.BySearch::new));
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
    if (grouping instanceof RunGrouping.BySetting by) {
      return by.setting().label();
    }
    return texts.get(
        grouping instanceof RunGrouping.None ? "runs.groupBy.none" : "runs.groupBy.search");
  }

  private List<MenuItem> items() {
    List<RunGrouping> offered =
        new ArrayList<>(List.of(new RunGrouping.BySearch(), new RunGrouping.None()));
    settings.differing(runs.get()).stream().map(RunGrouping.BySetting::new).forEach(offered::add);
    return offered.stream()
        .map(grouping -> Buttons.menuItem(name(grouping), () -> choose(grouping)))
        .toList();
  }
}
