package io.trainyard.desktop.shared.media;

import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.RunMedia.Series;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.PanelCard;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.Translations;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Slider;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.scene.paint.Color;
import javafx.scene.shape.Circle;

/** The pictures, texts or histograms of one name, with a card for each run and one slider. */
public final class MediaComparison extends VBox {
  private static final double GAP = 12;
  private static final double MIN_CARD_WIDTH = 260;
  private static final double MIN_CARD_HEIGHT = 250;

  private final PageContext context;
  private final Translations texts;
  private final MenuButton names = new MenuButton();
  private final Slider slider = new Slider(0, 0, 0);
  private final Label stepText = LabelFactory.of("", "card-note");
  private final FlowPane cards = new FlowPane(GAP, GAP);
  private final ScrollPane scroll = Nodes.scrolling(cards);
  private final HBox bar = LabelFactory.line(12, names, slider, stepText);
  private Map<String, RunCard> byRun = Map.of();
  private String name = "";
  private List<Long> steps = List.of();

  public MediaComparison(PageContext context) {
    super(GAP);
    this.context = context;
    this.texts = context.texts();
    Buttons.fillOnShowing(
        names,
        () -> allNames().stream().map(it -> Buttons.menuItem(it, () -> choose(it))).toList());
    slider.setAccessibleText(texts.get("chart.axis.step"));
    slider.setBlockIncrement(1);
    slider.setPrefWidth(360);
    slider.valueProperty().subscribe((before, now) -> showStep());
    Nodes.showWhile(slider, slider.maxProperty().greaterThan(0));
    Nodes.showWhile(bar, names.textProperty().isNotEmpty());
    scroll.viewportBoundsProperty().subscribe((before, now) -> sizeCards());
    setVgrow(scroll, Priority.ALWAYS);
    getChildren().addAll(bar, scroll);
  }

  /** Call it four times a second while it is visible, with the runs and their colours. */
  public void refresh(Map<RunView, Color> runs) {
    Map<String, RunCard> next = new LinkedHashMap<>();
    runs.forEach((run, colour) -> {
      RunCard card = Objects.requireNonNullElseGet(byRun.get(run.runId()), RunCard::new);
      card.title.setText(RunTexts.name(run));
      card.dot.setFill(colour);
      card.viewModel.refresh(run);
      next.put(run.runId(), card);
    });
    byRun = next;
    Nodes.setIfChanged(cards.getChildren(), next.values().stream().map(it -> it.card).toList());
    sizeCards();
    List<String> all = allNames();
    choose(all.contains(name) || all.isEmpty() ? name : all.getFirst());
  }

  private List<String> allNames() {
    return byRun.values().stream()
        .flatMap(card -> card.viewModel.series().get().stream())
        .sorted(Comparator.comparing(Series::kind).thenComparing(Series::name))
        .map(Series::name)
        .distinct()
        .toList();
  }

  /** At the newest step, the slider moves on with the runs. */
  private void choose(String next) {
    boolean newest = !next.equals(name) || slider.getValue() >= slider.getMax();
    name = next;
    steps =
        byRun.values().stream()
            .flatMap(card -> card.series().stream())
            .flatMap(it -> it.steps().stream())
            .distinct()
            .sorted()
            .toList();
    names.setText(steps.isEmpty() ? "" : next);
    slider.setMax(Math.max(0, steps.size() - 1));
    slider.setValue(newest ? slider.getMax() : slider.getValue());
    showStep();
  }

  private void showStep() {
    long step =
        steps.isEmpty()
            ? 0
            : steps.get(Math.min(steps.size() - 1, (int) Math.round(slider.getValue())));
    stepText.setText(stepText(step));
    byRun.values().forEach(card -> card.show(step));
  }

  private String stepText(long step) {
    return texts.get("script.step", texts.formats().integer(step));
  }

  private void sizeCards() {
    double width = scroll.getWidth() - GAP;
    int count = Math.max(1, byRun.size());
    int rows = Math.ceilDiv(count, Math.max(1, (int) (width / (MIN_CARD_WIDTH + GAP))));
    double across = Math.floor((width + GAP) / Math.ceilDiv(count, rows)) - GAP;
    double high =
        Math.max(MIN_CARD_HEIGHT, Math.floor((scroll.getHeight() + GAP) / rows) - GAP - 2);
    byRun.values().forEach(it -> it.card.setPrefSize(across, high));
  }

  private final class RunCard {
    private final MediaViewModel viewModel = new MediaViewModel(context);
    private final Circle dot = new Circle(4);
    private final Label title = LabelFactory.of("", "card-title");
    private final Label step = LabelFactory.of("", "card-note");
    private final PanelCard card = new PanelCard(title).tools(step);
    private final MediaNodes nodes = new MediaNodes(context, title.textProperty());
    private final StackPane content = new StackPane();
    private final Label nothing = LabelFactory.placeholder(texts.get("compare.media.none"));

    RunCard() {
      title.setGraphic(dot);
      step.setMinWidth(USE_PREF_SIZE);
      nothing.visibleProperty().bind(content.visibleProperty().not());
      card.body(new StackPane(content, nothing));
      viewModel
          .content()
          .subscribe(now -> content.getChildren().setAll(now.map(nodes::of).stream().toList()));
    }

    Optional<Series> series() {
      return viewModel.series().get().stream().filter(it -> it.name().equals(name)).findFirst();
    }

    /** Shows the latest step that is not after this one. */
    void show(long wanted) {
      Optional<Series> series = series();
      int reached =
          (int)
              series.stream().flatMap(it -> it.steps().stream()).filter(it -> it <= wanted).count();
      series
          .filter(it -> reached > 0)
          .ifPresent(it -> viewModel.choose(new MediaViewModel.Choice(it, reached - 1)));
      step.setText(reached == 0 ? "" : stepText(series.orElseThrow().steps().get(reached - 1)));
      content.setVisible(reached > 0);
      viewModel.setSeen(reached > 0);
    }
  }
}
