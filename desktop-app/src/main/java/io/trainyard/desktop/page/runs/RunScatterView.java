package io.trainyard.desktop.page.runs;

import io.trainyard.client.compare.SharedItems;
import io.trainyard.contract.internal.runs.FieldValue;
import io.trainyard.contract.internal.runs.RunField;
import io.trainyard.contract.internal.runs.RunField.Fact;
import io.trainyard.contract.internal.runs.RunField.Logged;
import io.trainyard.contract.internal.runs.RunField.Setting;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.desktop.chart.ReadingBox.Reading;
import io.trainyard.desktop.chart.items.ChartItems;
import io.trainyard.desktop.chart.items.ChartItems.Item;
import io.trainyard.desktop.chart.items.ItemChart;
import io.trainyard.desktop.chart.items.ItemValues;
import io.trainyard.desktop.chart.items.ScatterChart;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.shared.runs.FieldTexts;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.ScoreTexts;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javafx.scene.control.ComboBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** One field of the listed runs over another. */
final class RunScatterView extends VBox {
  /** JavaFX needs about 20 ms to draw this many dots. */
  private static final int MAX_RUNS = 500;

  private final FieldTexts names;
  private final ComboBox<Axis> x = new ComboBox<>();
  private final ComboBox<Axis> y = new ComboBox<>();
  private final ScatterChart chart;
  private List<RunView> runs = List.of();
  private ChartItems shown = ChartItems.NONE;
  private boolean updating;

  /** The boxes whose field the user has chosen. The others follow the table's columns. */
  private final Set<ComboBox<Axis>> chosen = new HashSet<>();

  private record Axis(RunField field, String title) {
    @Override
    public String toString() {
      return title;
    }
  }

  RunScatterView(PageContext context) {
    super(10);
    Translations texts = context.texts();
    this.names = FieldTexts.of(context);
    this.chart =
        new ScatterChart(
            new ItemChart.Config(
                texts.get("runs.scatter"),
                texts.get("runs.scatter.empty"),
                context.navigation()::openRun),
            context.activeTheme());
    prepare(y, texts.get("runs.scatter.y"));
    prepare(x, texts.get("runs.scatter.x"));
    setVgrow(chart, Priority.ALWAYS);
    getChildren()
        .addAll(
            LabelFactory.line(8, y, LabelFactory.muted(texts.get("runs.scatter.over")), x), chart);
  }

  private void prepare(ComboBox<Axis> box, String name) {
    box.setAccessibleText(name);
    box.setMinWidth(80);
    box.setPrefWidth(170);
    box.valueProperty()
        .addListener((o, before, now) -> {
          if (!updating) {
            chosen.add(box);
            draw();
          }
        });
  }

  void plotAsX(RunField field) {
    plot(x, field);
  }

  void plotAsY(RunField field) {
    plot(y, field);
  }

  private void plot(ComboBox<Axis> box, RunField field) {
    chosen.add(box);
    box.setValue(axis(field));
  }

  private Axis axis(RunField field) {
    return new Axis(field, names.label(field));
  }

  /**
   * Shows the runs. At first, the axes have the first setting and the first result of the columns.
   */
  void show(List<RunView> listed, List<RunField> columns) {
    runs = listed;
    List<RunView> newest = listed.stream().limit(MAX_RUNS).toList();
    List<RunField> fields =
        Stream.of(columns, RunField.differing(newest), RunField.available(newest))
            .flatMap(List::stream)
            .distinct()
            .toList();
    List<Axis> axes = fields.stream().map(this::axis).toList();
    updating = true;
    offer(x, axes, field -> field instanceof Setting && field.differsAmong(newest));
    offer(
        y,
        axes,
        field -> (field instanceof Logged || field == Fact.SCORE) && field.differsAmong(newest));
    updating = false;
    draw();
  }

  private void offer(ComboBox<Axis> box, List<Axis> axes, Predicate<RunField> usual) {
    Axis before = box.getValue();
    Nodes.setIfChanged(box.getItems(), axes);
    box.setValue(
        chosen.contains(box)
            ? before
            : axes.stream().filter(axis -> usual.test(axis.field())).findFirst().orElse(null));
  }

  private void draw() {
    ChartItems next =
        x.getValue() == null || y.getValue() == null
            ? ChartItems.NONE
            : items(x.getValue().field(), y.getValue().field());
    if (!next.equals(shown)) {
      shown = next;
      chart.show(next);
    }
  }

  /** The chart marks its first item as the best. */
  private ChartItems items(RunField across, RunField up) {
    List<RunView> plotted =
        runs.stream()
            .filter(run -> isPlottable(across, run) && isPlottable(up, run))
            .limit(MAX_RUNS)
            .toList();
    if (plotted.isEmpty()) {
      return ChartItems.NONE;
    }
    // An accuracy and an error cannot share an axis.
    boolean scores = across == Fact.SCORE || up == Fact.SCORE;
    ScoreMetric metric = plotted.getFirst().scoreMetric();
    List<RunView> best =
        plotted.stream()
            .filter(run -> !scores || run.scoreMetric() == metric)
            .sorted(up.order(up.highestFirst()))
            .toList();
    ItemValues xs = values(across, best);
    ItemValues ys = values(up, best);
    List<Item> items = new ArrayList<>();
    for (int i = 0; i < best.size(); i++) {
      RunView run = best.get(i);
      items.add(
          new Item(
              run.runId(),
              RunTexts.name(run),
              List.of(xs.values().get(i), ys.values().get(i)),
              List.of(
                  new Reading(xs.axis().title(), names.text(across, run), null),
                  new Reading(ys.axis().title(), names.text(up, run), null))));
    }
    return new ChartItems(List.of(xs.axis(), ys.axis()), items);
  }

  private boolean isPlottable(RunField field, RunView run) {
    FieldValue key = FieldValue.of(names.value(field, run));
    // A script without an accuracy has its loss as its score.
    Score logged =
        field == Fact.SCORE && run.script() != null ? run.script().summary().score() : null;
    return key != null
        && !Double.isInfinite(key.number())
        && (logged == null || logged.metric() == run.scoreMetric());
  }

  private ItemValues values(RunField field, List<RunView> plotted) {
    SharedItems shared = SharedItems.of(plotted);
    List<Object> values = new ArrayList<>();
    for (RunView run : plotted) {
      Score ranked = field == Fact.SCORE ? shared.score(run) : null;
      FieldValue key = FieldValue.of(ranked == null ? names.value(field, run) : ranked.value());
      values.add(key != null && key.isNumber() ? (Object) key.number() : names.text(field, run));
    }
    if (field != Fact.SCORE) {
      return ItemValues.of(names.label(field), values, value -> names.format(field, value));
    }
    ScoreTexts scores = new ScoreTexts(names.texts(), plotted.getFirst().scoreMetric());
    return ItemValues.of(
        scores.get(shared.mixed().isEmpty() ? "expected" : "test"),
        values,
        value -> value instanceof Double score ? scores.value(score) : LocalFormats.NONE);
  }
}
