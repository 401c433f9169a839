package io.trainyard.desktop.page.run;

import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.desktop.chart.ChartFlag;
import io.trainyard.desktop.chart.ChartLegend;
import io.trainyard.desktop.chart.ChartSeries;
import io.trainyard.desktop.chart.LiveChart;
import io.trainyard.desktop.chart.PointSeries;
import io.trainyard.desktop.chart.SharedChartSettings;
import io.trainyard.desktop.chart.ValueAxisRange;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.CardTabs;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.PanelCard;
import io.trainyard.desktop.log.LogCard;
import io.trainyard.desktop.shared.curves.ChartFactory;
import io.trainyard.desktop.shared.curves.ComparisonCharts;
import io.trainyard.desktop.shared.curves.RunTelemetry;
import io.trainyard.desktop.text.ScoreTexts;
import io.trainyard.desktop.text.Translations;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.function.DoubleFunction;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Line;
import org.jspecify.annotations.Nullable;

/**
 * The charts of a run: the loss, and beside it the score, the learning rate, the speed, what the
 * worker uses, or the log.
 */
final class RunChartsView extends VBox implements AutoCloseable {
  private static final int TRAINING = 0;
  private static final int VALIDATION = 1;
  private static final int OTHERS = 2;

  private static final MathContext RATE_DIGITS = new MathContext(3);

  private final PageContext context;
  private final Translations texts;
  private final ChartFactory factory;
  private final LiveChart loss;
  private final LiveChart score;
  private final LiveChart rate;
  private final LiveChart throughput;
  private final LiveChart processor;
  private final LiveChart memory;
  private final List<LiveChart> others;
  private final Label checkpoints;
  private final LogCard log;
  private boolean active;
  private @Nullable LiveChart selected;

  RunChartsView(PageContext context, SharedChartSettings chartSettings) {
    this.context = context;
    this.texts = context.texts();
    this.factory = new ChartFactory(context, chartSettings);
    this.loss = factory.chart(config(new ScoreTexts(texts, ScoreMetric.LOSS)));
    this.score = factory.chart(config(ScoreTexts.usual(texts)));
    this.rate = chart("rate", this::rateText, true);
    DoubleFunction<String> whole = value -> texts.formats().integer(Math.round(value));
    this.throughput = chart("throughput", whole, false);
    this.processor = chart("cpu", whole, false);
    this.memory = chart("memory", whole, false);
    this.others = List.of(score, rate, throughput, processor, memory);
    this.checkpoints = LabelFactory.of(texts.get("run.flag.checkpoint"), "legend-name");
    this.log = LogCard.ofRun(texts, context.tasks());
    build();
  }

  private void build() {
    HBox cards = new HBox();
    cards.getStyleClass().add("run-columns");
    for (PanelCard card : List.of(lossCard(), otherCard())) {
      HBox.setHgrow(card, Priority.ALWAYS);
      card.setPrefWidth(400);
      cards.getChildren().add(card);
    }
    Line mark = new Line(0, 0, 0, ChartFlag.CHECKPOINT_HEIGHT);
    mark.getStyleClass().add("flag-checkpoint");
    checkpoints.setGraphic(mark);
    checkpoints.setMaxWidth(Double.MAX_VALUE);
    checkpoints.setVisible(false);
    setVgrow(cards, Priority.ALWAYS);
    setSpacing(4);
    getChildren().addAll(cards, factory.toolBar(checkpoints));
  }

  private String rateText(double value) {
    return texts.formats().shortest(new BigDecimal(value, RATE_DIGITS).doubleValue());
  }

  private static LiveChart.Config config(ScoreTexts scores) {
    return LiveChart.Config.of(scores, scores.get("name"), scores.get("empty"));
  }

  private LiveChart chart(String key, DoubleFunction<String> format, boolean hasLogarithm) {
    return factory.chart(
        new LiveChart.Config(
            texts.get("run.chart." + key),
            texts.get("run.chart." + key + ".axis"),
            texts.get("run.chart." + key + ".empty"),
            ValueAxisRange.FROM_ZERO,
            format,
            hasLogarithm));
  }

  private PanelCard lossCard() {
    ChartLegend chartLegend = new ChartLegend(context.activeTheme());
    chartLegend.add(texts.get("run.curve.training"), TRAINING);
    chartLegend.add(texts.get("run.curve.validation"), VALIDATION);
    return new PanelCard(loss.titling(LabelFactory.of("", "card-title")), chartLegend).body(loss);
  }

  private PanelCard otherCard() {
    CardTabs choice = new CardTabs();
    PanelCard card = new PanelCard(choice);
    card.setMinWidth(USE_COMPUTED_SIZE);
    score.titling(choice.add("", () -> select(card, score)));
    choice.add(texts.get("run.chart.rate"), () -> select(card, rate));
    choice.add(texts.get("run.chart.throughput"), () -> select(card, throughput));
    choice.add(texts.get("run.chart.cpu"), () -> select(card, processor));
    choice.add(texts.get("run.chart.memory"), () -> select(card, memory));
    choice.add(texts.get("run.log"), () -> showLog(card)).setId("log-beside");
    choice.select(0);
    return card;
  }

  private void select(PanelCard card, LiveChart chart) {
    selected = chart;
    card.body(chart);
    setActive(active);
  }

  private void showLog(PanelCard card) {
    selected = null;
    card.body(log.lines());
    setActive(active);
  }

  /** Shows new lines if the log is visible. */
  void refreshLog() {
    if (selected == null) {
      log.refresh();
    }
  }

  void show(RunTelemetry telemetry, RunView run) {
    log.show(telemetry.logBuffer());
    long origin = ComparisonCharts.origin(run);
    String training = texts.get("run.curve.training");
    String validation = texts.get("run.curve.validation");
    loss.setSeries(
        List.of(
            new ChartSeries(training, TRAINING, telemetry.trainingLoss(), true, origin),
            new ChartSeries(validation, VALIDATION, telemetry.validationLoss(), false, origin)));
    score.configure(config(new ScoreTexts(texts, run.scoreMetric())));
    score.setSeries(
        List.of(
            new ChartSeries(training, TRAINING, telemetry.trainingScore(), true, origin),
            new ChartSeries(validation, VALIDATION, telemetry.validationScore(), false, origin)));
    String rateName = texts.get("run.chart.rate");
    rate.setSeries(
        List.of(new ChartSeries(rateName, OTHERS, telemetry.learningRate(), false, origin)));
    showOne(throughput, "run.curve.speed", telemetry.throughput(), origin);
    showOne(processor, "run.chart.cpu", telemetry.processor(), origin);
    showOne(memory, "run.chart.memory", telemetry.memory(), origin);
  }

  private void showOne(LiveChart chart, String name, PointSeries points, long origin) {
    chart.setSeries(List.of(new ChartSeries(texts.get(name), OTHERS, points, true, origin)));
  }

  void flags(List<ChartFlag> flags) {
    loss.setFlags(flags);
    checkpoints.setVisible(flags.stream().anyMatch(f -> f.kind() == ChartFlag.Kind.CHECKPOINT));
    // The first chart shows the texts; here lines are enough.
    List<ChartFlag> silent = flags.stream().map(f -> f.withText("")).toList();
    others.forEach(chart -> chart.setFlags(silent));
  }

  /** Redraws charts only while they are visible. */
  void setActive(boolean now) {
    active = now;
    loss.setActive(now);
    others.forEach(chart -> chart.setActive(now && chart.equals(selected)));
  }

  @Override
  public void close() {
    loss.close();
    others.forEach(LiveChart::close);
  }
}
