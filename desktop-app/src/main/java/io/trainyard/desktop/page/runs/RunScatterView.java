package io.trainyard.desktop.page.runs;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.chart.ItemAxis;
import io.trainyard.desktop.chart.ReadingBox.Reading;
import io.trainyard.desktop.chart.items.ChartItems;
import io.trainyard.desktop.chart.items.ChartItems.Item;
import io.trainyard.desktop.chart.items.ItemChart;
import io.trainyard.desktop.chart.items.ItemValues;
import io.trainyard.desktop.chart.items.ScatterChart;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.shared.runs.RunSetting;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javafx.scene.control.ComboBox;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** A result of the listed runs over one of their settings. */
final class RunScatterView extends VBox {
  /** JavaFX needs about 20 ms to draw this many dots. */
  private static final int MAX_RUNS = 500;

  private final Translations texts;
  private final RunSettings settings;
  private final ComboBox<String> measure = new ComboBox<>();
  private final ComboBox<String> setting = new ComboBox<>();
  private final ScatterChart chart;
  private List<RunMeasure> measures = List.of();
  private List<RunView> runs = List.of();
  private List<RunSetting> differing = List.of();
  private ChartItems shown = ChartItems.NONE;

  RunScatterView(PageContext context, RunSettings settings) {
    super(10);
    this.texts = context.texts();
    this.settings = settings;
    this.chart =
        new ScatterChart(
            new ItemChart.Config(
                texts.get("runs.scatter"),
                texts.get("runs.scatter.empty"),
                context.navigation()::openRun),
            context.activeTheme());
    offerMeasures();
    choice(measure, "runs.scatter.measure");
    choice(setting, "runs.scatter.setting");
    HBox axes =
        LabelFactory.line(8, measure, LabelFactory.muted(texts.get("runs.scatter.over")), setting);
    setVgrow(chart, Priority.ALWAYS);
    getChildren().addAll(axes, chart);
  }

  private void choice(ComboBox<String> box, String name) {
    box.setAccessibleText(texts.get(name));
    box.setMinWidth(80);
    box.setPrefWidth(170);
    box.valueProperty().addListener((o, before, now) -> draw());
  }

  /** Shows these runs, if they have a result. */
  void show(List<RunView> listed) {
    runs = listed.stream().filter(run -> run.result() != null).limit(MAX_RUNS).toList();
    offerMeasures();
    List<RunSetting> now = settings.differing(runs);
    if (!names(now).equals(names(differing))) {
      differing = now;
      String chosen = setting.getValue();
      setting.getItems().setAll(names(now));
      setting.setValue(names(now).contains(chosen) ? chosen : usual(now));
    }
    draw();
  }

  private void offerMeasures() {
    measures = RunMeasure.all(texts, runs);
    List<String> labels = measures.stream().map(RunMeasure::label).toList();
    if (!labels.equals(measure.getItems())) {
      int chosen = measure.getValue() == null ? 0 : labels.indexOf(measure.getValue());
      measure.getSelectionModel().clearSelection();
      measure.getItems().setAll(labels);
      measure.getSelectionModel().select(Math.max(0, chosen));
    }
  }

  private static List<String> names(List<RunSetting> settings) {
    return settings.stream().map(RunSetting::label).toList();
  }

  private static @Nullable String usual(List<RunSetting> settings) {
    return settings.stream()
        .filter(setting -> setting.id().equals(HyperparameterCatalog.LEARNING_RATE.key()))
        .findFirst()
        .or(() -> settings.stream().findFirst())
        .map(RunSetting::label)
        .orElse(null);
  }

  private void draw() {
    Optional<RunSetting> x =
        differing.stream()
            .filter(runSetting -> runSetting.label().equals(setting.getValue()))
            .findFirst();
    int y = Math.max(0, measure.getSelectionModel().getSelectedIndex());
    ChartItems next =
        runs.isEmpty()
            ? ChartItems.NONE
            : x.map(setting -> items(setting, measures.get(y))).orElse(ChartItems.NONE);
    if (!next.equals(shown)) {
      shown = next;
      chart.show(next);
    }
  }

  private ChartItems items(RunSetting x, RunMeasure y) {
    List<RunView> best =
        runs.stream()
            .filter(run -> !Double.isNaN(y.of(run)))
            .sorted(Comparator.comparing(y::of, y.bestFirst()))
            .toList();
    ItemValues values = ItemValues.of(x.label(), best.stream().map(x.value()).toList(), x::text);
    List<Double> results = best.stream().map(y::of).toList();
    ItemAxis resultAxis = ItemAxis.ofNumbers(y.label(), results, y.format());
    List<Item> items = new ArrayList<>();
    for (int i = 0; i < best.size(); i++) {
      RunView run = best.get(i);
      items.add(
          new Item(
              run.runId(),
              RunTexts.name(run),
              List.of(values.values().get(i), results.get(i)),
              List.of(
                  new Reading(x.label(), x.textOf(run), null),
                  new Reading(
                      y.label(), y.text().apply(Objects.requireNonNull(run.result())), null))));
    }
    return new ChartItems(List.of(values.axis(), resultAxis), items);
  }
}
