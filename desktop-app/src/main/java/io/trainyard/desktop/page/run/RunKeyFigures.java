package io.trainyard.desktop.page.run;

import io.trainyard.client.compare.EarlyStopping;
import io.trainyard.contract.internal.facts.TrainingSentences;
import io.trainyard.contract.internal.facts.WorkerSentences;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.run.AttemptView;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.RunWorkers;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.desktop.chart.PointSeries;
import io.trainyard.desktop.chart.PointSeries.Extremes;
import io.trainyard.desktop.chart.PointSeries.Point;
import io.trainyard.desktop.label.LabelPresenters;
import io.trainyard.desktop.shared.curves.RunTelemetry;
import io.trainyard.desktop.shared.runs.RemainingTime;
import io.trainyard.desktop.text.EstimateTexts;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.ScoreTexts;
import io.trainyard.desktop.text.Translations;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Computes the six key figures above the charts of a run.
 *
 * @param lostWorkers those that the cluster misses
 */
record RunKeyFigures(
    Translations texts,
    RunView run,
    RunTelemetry telemetry,
    Instant now,
    List<String> lostWorkers) {

  /** Charts show the whole length of a run with at most eight times as many iterations. */
  private static final long FEW_ITERATIONS = 5_000;

  /**
   * A key figure.
   *
   * @param caption explanation below the value
   */
  public record KeyFigure(String title, String value, String caption) {}

  List<KeyFigure> all() {
    return List.of(epoch(), loss(), score(), speed(), remaining(), attempt());
  }

  /** Total iterations of the run; 0 while unknown. */
  long totalIterations() {
    RunProgress progress = run.progress();
    Metric.Iteration newest = telemetry.newest();
    if (run.result() != null) {
      return Objects.requireNonNull(run.result()).lastIteration();
    } else if (newest != null) {
      return newest.totalIterations();
    }
    return progress == null ? 0 : progress.totalIterations();
  }

  /**
   * Where the horizontal axis of the charts ends; NaN if that does not depend on the run's length.
   * The curves of a very long run would be too narrow at first, so the axis grows with them. So it
   * does with a time budget, whose planned end keeps moving.
   */
  double axisEnd() {
    long total = totalIterations();
    if (total == 0 || run.state().isTerminal() || RunTexts.followsClock(run)) {
      return Double.NaN;
    }
    double end = total;
    while (end > 8.0 * Math.max(FEW_ITERATIONS, iteration())) {
      end /= 2;
    }
    return end;
  }

  private long iteration() {
    Point last = telemetry.trainingLoss().last();
    RunProgress progress = run.progress();
    long learned = last == null ? 0 : last.iteration();
    return progress == null ? learned : Math.max(learned, progress.iteration());
  }

  private KeyFigure epoch() {
    Metric.Iteration newest = telemetry.newest();
    RunResult result = run.result();
    RunProgress progress = run.progress();
    int before = progress == null ? 0 : progress.epoch();
    int epoch = result != null ? result.epochs() : newest == null ? before : newest.epoch();
    if (epoch == 0 && run.state().isTerminal()) {
      // It ended before the first iteration, or its metrics are not loaded yet.
      return figure("epoch", LocalFormats.NONE, "");
    }
    boolean timed = result == null && RunTexts.followsClock(run);
    int planned =
        timed && progress == null && newest != null
            ? newest.epochs()
            : TrainingSentences.plannedEpochs(run);
    return figure(
        "epoch",
        // Metrics are newer than the run's progress.
        texts.get(timed ? "run.figure.ofAbout" : "run.figure.of", epoch, Math.max(epoch, planned)),
        EarlyStopping.epochOf(run) == null
            ? texts.get("run.figure.done", formats().percent(done()))
            : texts.get("run.figure.stoppedEarly"));
  }

  /** A run that has ended without a model may have trained beyond its last checkpoint. */
  private double done() {
    Metric.Iteration newest = telemetry.newest();
    return run.state().isTerminal() && run.result() == null && newest != null
        ? (double) newest.iteration() / Math.max(1, newest.totalIterations())
        : RunTexts.progress(run);
  }

  /** The latest reported loss, at which the curve ends however it is smoothed. */
  private KeyFigure loss() {
    Point last = telemetry.trainingLoss().last();
    Point validation = telemetry.validationLoss().last();
    RunProgress progress = run.progress();
    // The metrics of a long run need a moment to load.
    Double loss = last != null ? (Double) last.value() : progress == null ? null : progress.loss();
    return figure(
        "loss",
        loss == null ? LocalFormats.NONE : formats().loss(loss),
        validation == null
            ? ""
            : texts.get("run.figure.validationLoss", formats().loss(validation.value())));
  }

  private String noEpoch() {
    RunProgress progress = run.progress();
    return progress != null && progress.epoch() > 1 ? "" : untilEnd("run.figure.noEpoch");
  }

  /** A text that announces a value; empty if the run has ended, because none will follow. */
  private String untilEnd(String key) {
    return run.state().isTerminal() ? "" : texts.get(key);
  }

  private KeyFigure score() {
    ScoreTexts scores = new ScoreTexts(texts, run.scoreMetric());
    RunResult result = run.result();
    return result == null ? validationScore(scores) : finalScore(scores, result);
  }

  /** The validation score has chosen the network, so it would flatter a finished model. */
  private KeyFigure finalScore(ScoreTexts scores, RunResult result) {
    EstimateTexts words = new EstimateTexts(texts);
    return EstimateTexts.of(run)
        .map(estimate ->
            new KeyFigure(
                words.verdict().marked(estimate, scores.get("expected")),
                words.value(estimate),
                LabelPresenters.of(LabelType.kindOf(estimate.score().metric()))
                    .reference(texts, estimate)))
        .orElseGet(() -> new KeyFigure(scores.get("test"), scores.value(result.testScore()), ""));
  }

  private KeyFigure validationScore(ScoreTexts scores) {
    PointSeries series = telemetry.validationScore();
    Point last = series.last();
    String caption = noEpoch();
    if (series.size() > 1 && last != null) {
      double change = last.value() - series.get(series.size() - 2).value();
      String signed = (change < 0 ? "−" : "+") + scores.value(Math.abs(change));
      caption = texts.get("run.figure.change", signed);
    } else if (last != null) {
      caption = texts.get("run.figure.firstEpoch");
    }
    return new KeyFigure(
        scores.get("figure"),
        last == null ? LocalFormats.NONE : scores.value(last.value()),
        caption);
  }

  private KeyFigure speed() {
    Point last = telemetry.throughput().last();
    RunResult result = run.result();
    Double rate = rate(last, result);
    Extremes extremes = telemetry.throughput().extremes();
    return figure(
        "speed",
        rate == null ? LocalFormats.NONE : formats().integer(Math.round(rate)),
        extremes == null
            ? untilEnd("run.figure.noPoint")
            : peak(formats().integer(Math.round(extremes.max()))));
  }

  private String peak(String highest) {
    Metric.Iteration newest = telemetry.newest();
    Integer shares = newest == null ? null : newest.workers();
    // A metric counts the shares of a batch, which stay when a worker is lost.
    RunWorkers now = run.progress() == null ? null : run.progress().workers();
    int workers = 1;
    if (shares != null && now != null) {
      workers = new WorkerSentences(texts.sentences(), lostWorkers).presentCount(now);
    } else if (shares != null && run.state().isTerminal()) {
      workers = shares;
    }
    return workers == 1
        ? texts.get("run.figure.peak", highest)
        : texts.get("run.figure.workers", workers, highest);
  }

  private @Nullable Double rate(@Nullable Point last, @Nullable RunResult result) {
    if (result != null) {
      return result.imagesPerSecond();
    }
    RunProgress progress = run.progress();
    return last != null
        ? (Double) last.value()
        : progress == null ? null : progress.imagesPerSecond();
  }

  private KeyFigure remaining() {
    if (run.state().isTerminal()) {
      Instant began = run.startedAt();
      Instant ended = run.endedAt();
      return figure(
          "took",
          began == null || ended == null
              ? LocalFormats.NONE
              : formats().duration(Duration.between(began, ended)),
          ended == null ? "" : texts.get("run.figure.ended", formats().time(ended)));
    }
    if (RunTexts.isFinishing(run)) {
      String key = RunTexts.growsTrees(run) ? "run.figure.trees" : "run.figure.finishing";
      return figure("remaining", LocalFormats.NONE, texts.get(key));
    }
    Duration left = RemainingTime.of(run, telemetry).orElse(null);
    return figure(
        "remaining",
        left == null ? LocalFormats.NONE : formats().duration(left),
        left == null
            ? texts.get("run.figure.noEstimate")
            : texts.get("run.figure.ends", formats().time(now.plus(left))));
  }

  private KeyFigure attempt() {
    long lost = run.attempts().stream().filter(AttemptView::wasLost).count();
    List<AttemptView> attempts = run.attempts();
    String worker = attempts.isEmpty() ? null : attempts.getLast().worker();
    String caption =
        lost > 0
            ? texts.get("run.figure.lost", lost)
            : worker == null ? untilEnd("run.figure.noWorker") : worker;
    return figure("attempt", Integer.toString(run.attempt()), caption);
  }

  private KeyFigure figure(String key, String value, String caption) {
    return new KeyFigure(texts.get("run.figure." + key), value, caption);
  }

  private LocalFormats formats() {
    return texts.formats();
  }
}
