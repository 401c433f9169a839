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
import java.util.List;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import org.jspecify.annotations.Nullable;

/**
 * The charts of a run: the loss, and beside it the score, the speed, what the worker uses, or the
 * log.
 */
final class RunChartsView extends HBox implements AutoCloseable {
  private static final int TRAINING = 0;
  private static final int VALIDATION = 1;
  private static final int OTHERS = 2;

  /** Below this width, the tabs leave no space for the smoothing. */
  private static final double NARROW = 430;

  private final PageContext context;
  private final Translations texts;
  private final ChartFactory factory;
  private final LiveChart loss;
  private final LiveChart score;
  private final LiveChart throughput;
  private final LiveChart processor;
  private final LiveChart memory;
  private final LogCard log;
  private boolean active;
  private @Nullable LiveChart selected;

  RunChartsView(PageContext context, SharedChartSettings chartSettings) {
    this.context = context;
    this.texts = context.texts();
    this.factory = new ChartFactory(context, chartSettings);
    this.loss = factory.chart(config(new ScoreTexts(texts, ScoreMetric.LOSS)));
    this.score = factory.chart(config(ScoreTexts.usual(texts)));
    this.throughput = chart("throughput");
    this.processor = chart("cpu");
    this.memory = chart("memory");
    this.log = LogCard.ofRun(texts, context.tasks());
    getStyleClass().add("run-columns");
    for (PanelCard card : List.of(lossCard(), otherCard())) {
      setHgrow(card, Priority.ALWAYS);
      card.setPrefWidth(400);
      getChildren().add(card);
    }
  }

  private static LiveChart.Config config(ScoreTexts scores) {
    return LiveChart.Config.of(scores, scores.get("name"), scores.get("empty"));
  }

  private LiveChart chart(String key) {
    return factory.chart(
        new LiveChart.Config(
            texts.get("run.chart." + key),
            texts.get("run.chart." + key + ".axis"),
            texts.get("run.chart." + key + ".empty"),
            ValueAxisRange.FROM_ZERO,
            value -> texts.formats().integer(Math.round(value)),
            false));
  }

  private PanelCard lossCard() {
    ChartLegend chartLegend = new ChartLegend(context.activeTheme());
    chartLegend.add(texts.get("run.curve.training"), TRAINING);
    chartLegend.add(texts.get("run.curve.validation"), VALIDATION);
    return new PanelCard(loss.titling(LabelFactory.of("", "card-title")), chartLegend)
        .tools(factory.buttons().toArray(Node[]::new))
        .body(loss);
  }

  private PanelCard otherCard() {
    CardTabs choice = new CardTabs();
    PanelCard card = new PanelCard(choice);
    card.tools(factory.smoothing(card, NARROW));
    score.titling(choice.add("", () -> select(card, score)));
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
    showOne(throughput, "run.curve.speed", telemetry.throughput(), origin);
    showOne(processor, "run.chart.cpu", telemetry.processor(), origin);
    showOne(memory, "run.chart.memory", telemetry.memory(), origin);
  }

  private void showOne(LiveChart chart, String name, PointSeries points, long origin) {
    chart.setSeries(List.of(new ChartSeries(texts.get(name), OTHERS, points, true, origin)));
  }

  void flags(List<ChartFlag> flags) {
    loss.setFlags(flags);
    // The first chart shows the texts; here lines are enough.
    List<ChartFlag> silent = flags.stream().map(f -> f.withText("")).toList();
    List.of(score, throughput, processor, memory).forEach(chart -> chart.setFlags(silent));
  }

  /** Redraws charts only while they are visible. */
  void setActive(boolean now) {
    active = now;
    loss.setActive(now);
    List.of(score, throughput, processor, memory)
        .forEach(chart -> chart.setActive(now && chart.equals(selected)));
  }

  @Override
  public void close() {
    List.of(loss, score, throughput, processor, memory).forEach(LiveChart::close);
  }
}
