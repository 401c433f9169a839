package io.trainyard.desktop.page.home;

import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.desktop.chart.PointSeries;
import io.trainyard.desktop.chart.PointSeries.Point;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.ClickableNode;
import io.trainyard.desktop.control.KeyFigureLabel;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.ModelTypeColour;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.ProgressMeter;
import io.trainyard.desktop.control.Sparkline;
import io.trainyard.desktop.control.StatePill;
import io.trainyard.desktop.live.LiveFeeds;
import io.trainyard.desktop.shared.curves.RunTelemetry;
import io.trainyard.desktop.shared.runs.RemainingTime;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.ScoreTexts;
import io.trainyard.desktop.text.ScriptTexts;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Objects;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** An active run: loss curve, progress and key figures. */
final class RunCard extends VBox {
  private static final double CURVE_HEIGHT = 36;
  private static final double FIGURE_WIDTH = 61;
  private static final double WIDTH_FOR_SPEED = 380;

  /** In a narrow card, the encoder is cut off but not the model type. */
  private static final double TYPE_WIDTH = 36;

  private final PageContext context;
  private final Translations texts;
  private final RunTelemetry metrics = new RunTelemetry();
  private final LiveFeeds.Feed feed;
  private final StatePill state = new StatePill();
  private final Label name = LabelFactory.strong("");
  private final Sparkline curve = new Sparkline();
  private final ProgressMeter meter = new ProgressMeter();
  private final KeyFigureLabel loss;
  private final KeyFigureLabel score;
  private final KeyFigureLabel speed;
  private final KeyFigureLabel progress = new KeyFigureLabel("");
  private RunView run;

  RunCard(PageContext context, RunView run) {
    this.context = context;
    this.texts = context.texts();
    this.run = run;
    this.loss = new KeyFigureLabel(texts.get("home.loss"));
    this.score = new KeyFigureLabel(new ScoreTexts(texts, run.scoreMetric()).get("word"));
    this.speed = new KeyFigureLabel(texts.get("home.speed"));
    this.feed = context.live().follow(run.runId(), metrics);
    RemainingTime.load(context, run, metrics);
    build();
    show(run);
  }

  private void build() {
    getStyleClass().addAll("card", "pickable");
    run.asTraining().ifPresent(training -> ModelTypeColour.mark(this, training.model()));
    meter.setVisible(run.script() == null);
    name.setMinWidth(40);
    name.setWrapText(true);
    Label model = LabelFactory.caption(texts.modelNames().of(run));
    model.setMinWidth(TYPE_WIDTH);
    HBox head = LabelFactory.line(8, name, model, LabelFactory.spacer(), state);
    progress.setAlignment(Pos.CENTER_RIGHT);
    curve.setPrefHeight(CURVE_HEIGHT);
    curve.setMinHeight(CURVE_HEIGHT);
    for (KeyFigureLabel keyFigureLabel : List.of(loss, score, speed)) {
      keyFigureLabel.setMinWidth(FIGURE_WIDTH);
    }
    Nodes.showWhile(
        speed, widthProperty().greaterThan(WIDTH_FOR_SPEED).and(meter.visibleProperty()));
    HBox figures = new HBox(14, loss, score, speed, LabelFactory.spacer(), progress);
    getChildren().addAll(head, curve, meter, figures);
    Nodes.fillWidth(this);
    setPrefWidth(320);
    setMinWidth(0);
    ClickableNode.makeClickable(
        this, RunTexts.name(run), () -> context.navigation().openRun(run.runId()));
  }

  void show(RunView now) {
    run = now;
    name.setText(RunTexts.name(now));
    setAccessibleText(RunTexts.name(now));
    state.show(texts, now);
    draw();
  }

  void draw() {
    LocalFormats formats = texts.formats();
    curve.show(metrics.trainingLoss().outline());
    double done = RunTexts.progress(run);
    meter.show(done);
    // The metrics of a long run need a moment to load.
    RunProgress reported = run.progress();
    loss.show(
        formats.loss(latest(metrics.trainingLoss(), reported == null ? null : reported.loss())));
    score.show(
        new ScoreTexts(texts, run.scoreMetric()).value(latest(metrics.validationScore(), null)));
    Double reportedSpeed = reported == null ? null : reported.imagesPerSecond();
    double images =
        run.state() == RunState.RUNNING ? latest(metrics.throughput(), reportedSpeed) : Double.NaN;
    speed.show(Double.isFinite(images) ? formats.integer(Math.round(images)) : LocalFormats.NONE);
    ScriptView script = run.script();
    if (script == null) {
      progress.show(formats.percent(done), caption());
    } else {
      progress.show(formats.integer(metrics.script().step()), texts.get("script.steps"));
      ScriptTexts.mainMetric(run, context.snapshot().goalOf(run))
          .filter(metric -> !metric.equals(script.summary().loss()))
          .ifPresent(this::showMetric);
    }
  }

  private void showMetric(String metric) {
    Double last = metrics.script().last(metric);
    score.show(last == null ? LocalFormats.NONE : new ScriptTexts(texts).value(last), metric);
  }

  private static double latest(PointSeries measured, @Nullable Double reported) {
    Point last = measured.last();
    return last != null ? last.value() : Objects.requireNonNullElse(reported, Double.NaN);
  }

  private String caption() {
    if (run.state() == RunState.PAUSED || run.state() == RunState.PAUSING) {
      return texts.get("home.paused");
    }
    if (RunTexts.isFinishing(run)) {
      return texts.get(RunTexts.growsTrees(run) ? "run.figure.trees" : "home.finishing");
    }
    return RemainingTime.of(run, metrics)
        .map(left -> texts.get("home.left", texts.formats().duration(left)))
        .orElseGet(
            () -> texts.get(run.state() == RunState.RUNNING ? "home.estimating" : "home.starting"));
  }

  void close() {
    feed.close();
  }
}
