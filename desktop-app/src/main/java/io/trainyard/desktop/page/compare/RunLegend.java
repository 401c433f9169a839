package io.trainyard.desktop.page.compare;

import io.trainyard.client.compare.Comparison;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.text.RunTexts;
import java.util.List;
import java.util.Locale;
import javafx.beans.property.IntegerProperty;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.shape.Circle;

/** The compared runs with their colours, and a field that adds another. */
final class RunLegend extends HBox {
  private static final double MAX_NAME_WIDTH = 220;
  private static final double MAX_HEIGHT = 52;
  private static final int MAX_OFFERED = 15;

  private final PageContext context;
  private final CompareViewModel viewModel;
  private final IntegerProperty highlighted;
  private final FlowPane chips = new FlowPane(4, 4);
  private final TextField add = new TextField();
  private final ContextMenu offers = new ContextMenu();
  private List<LegendEntry> entries = List.of();

  /** {@code highlighted} gets the colour of the entry under the pointer. */
  RunLegend(PageContext context, CompareViewModel viewModel, IntegerProperty highlighted) {
    super(12);
    this.context = context;
    this.viewModel = viewModel;
    this.highlighted = highlighted;
    ScrollPane scroll = Nodes.scrolling(chips);
    scroll
        .prefHeightProperty()
        .bind(chips.heightProperty().map(it -> Math.min(MAX_HEIGHT, it.doubleValue() + 2)));
    scroll.setMinHeight(0);
    setHgrow(scroll, Priority.ALWAYS);
    setMinHeight(USE_PREF_SIZE);
    add.setId("compare-add");
    add.setPromptText(context.texts().get("compare.add"));
    add.setAccessibleText(add.getPromptText());
    add.setOnMouseClicked(event -> offer());
    add.setOnAction(event -> offer());
    add.textProperty().subscribe((before, now) -> offer());
    Nodes.fixWidth(add, 130);
    getChildren().addAll(scroll, add);
    context.activeTheme().theme().subscribe((before, now) -> fill());
  }

  void show(List<LegendEntry> next) {
    if (!next.equals(entries)) {
      entries = next;
      fill();
    }
  }

  private void fill() {
    highlighted.set(-1);
    chips.getChildren().setAll(entries.stream().map(this::chip).toList());
  }

  private Node chip(LegendEntry entry) {
    Button open = Buttons.of(entry.label(), () -> open(entry.runIds()));
    open.setGraphic(new Circle(4, context.activeTheme().palette().series(entry.colour())));
    open.getStyleClass().add("compare-open");
    open.setMinWidth(0);
    open.setMaxWidth(MAX_NAME_WIDTH);
    Button remove = Buttons.of("×", () -> viewModel.remove(entry.runIds()));
    remove.getStyleClass().add("compare-remove");
    remove.setAccessibleText(context.texts().get("compare.remove", entry.label()));
    HBox chip = new HBox(open, remove);
    chip.getStyleClass().add("compare-chip");
    chip.hoverProperty().subscribe((before, now) -> highlighted.set(now ? entry.colour() : -1));
    open.focusVisibleProperty()
        .subscribe((before, now) -> highlighted.set(now ? entry.colour() : -1));
    return chip;
  }

  private void open(List<String> runIds) {
    if (runIds.size() == 1) {
      context.navigation().openRun(runIds.getFirst());
    }
  }

  private void offer() {
    String typed = add.getText().strip().toLowerCase(Locale.ROOT);
    offers
        .getItems()
        .setAll(
            viewModel.addableRuns().stream()
                .filter(run -> RunTexts.name(run).toLowerCase(Locale.ROOT).contains(typed))
                .limit(MAX_OFFERED)
                .map(run -> Buttons.menuItem(RunTexts.name(run), () -> choose(run)))
                .toList());
    if (offers.getItems().isEmpty()) {
      boolean full = viewModel.runs().get().size() >= Comparison.MAX_RUNS;
      String why = context.texts().get(full ? "compare.full" : "compare.none", Comparison.MAX_RUNS);
      offers.getItems().add(Buttons.menuHint(why));
    }
    if (!offers.isShowing()) {
      offers.show(add, Side.BOTTOM, 0, 4);
    }
  }

  private void choose(RunView run) {
    viewModel.add(run.runId());
    add.clear();
    offers.hide();
  }
}
