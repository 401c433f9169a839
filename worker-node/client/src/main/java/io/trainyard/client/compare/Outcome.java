package io.trainyard.client.compare;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.contract.script.ScriptSeries;
import io.trainyard.contract.telemetry.Metric;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The results of one run so far.
 *
 * @param trainLoss loss of the training batches
 * @param validationLoss validation loss after each epoch
 * @param validationAccuracy validation accuracy after each epoch
 * @param testAccuracy test accuracy from 0 to 1; null until the run has succeeded
 * @param testLoss test loss; null until the run has succeeded
 * @param imagesPerSecond training speed; the latest known value while the run trains
 * @param seconds time from start to end, including pauses; null until the run has ended
 * @param stoppedAfter the epoch after which the run stopped early; null if it has not
 * @param validationError validation error after each epoch; null unless the label is a number
 * @param testError mean absolute error on the test split; null unless the label is a number
 * @param estimate the score to expect on new items; null until the run has succeeded
 * @param predict the kind of label, which says what the accuracies measure; null for classes
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Outcome(
    String runId,
    @Nullable String name,
    RunState state,
    @Nullable Curve trainLoss,
    @Nullable Curve validationLoss,
    @Nullable Curve validationAccuracy,
    @Nullable Double testAccuracy,
    @Nullable Double testLoss,
    @Nullable Double imagesPerSecond,
    @Nullable Double seconds,
    @Nullable Integer stoppedAfter,
    @Nullable Curve validationError,
    @Nullable Double testError,
    @Nullable Estimate estimate,
    @Nullable LabelKind predict) {

  /**
   * Summarises a run.
   *
   * @param points the run's metrics that count, in order
   */
  public static Outcome of(RunView run, List<Metric> points) {
    List<Metric.Iteration> batches =
        points.stream()
            .filter(Metric.Iteration.class::isInstance)
            .map(Metric.Iteration.class::cast)
            .toList();
    List<Metric.Epoch> epochs =
        points.stream()
            .filter(Metric.Epoch.class::isInstance)
            .map(Metric.Epoch.class::cast)
            .toList();
    RunResult result = run.result();
    return new Outcome(
        run.runId(),
        run.name(),
        run.state(),
        Curve.ofLoss(batches.stream().map(Metric.Iteration::loss).toList()),
        Curve.ofLoss(
            epochs.stream().map(Metric.Epoch::validationLoss).filter(Objects::nonNull).toList()),
        curve(ScoreMetric.ACCURACY, epochs),
        Score.accuracyOf(run.testScore()),
        result == null ? null : result.testLoss(),
        speed(result, batches),
        seconds(run),
        EarlyStopping.epochOf(run),
        curve(ScoreMetric.ERROR, epochs),
        Score.errorOf(run.testScore()),
        result == null ? null : result.withEstimate().estimate(),
        run.predict());
  }

  /** A script has only the losses that the master recognises. */
  static Outcome ofScript(RunView run, ScriptSeries series) {
    return new Outcome(
        run.runId(),
        run.name(),
        run.state(),
        loss(series, series.loss()),
        loss(series, series.validationLoss()),
        null,
        null,
        null,
        null,
        seconds(run),
        null,
        null,
        null,
        null,
        null);
  }

  private static @Nullable Curve loss(ScriptSeries series, @Nullable String name) {
    return series.curve(name).map(curve -> Curve.ofLoss(curve.values())).orElse(null);
  }

  private static @Nullable Curve curve(ScoreMetric metric, List<Metric.Epoch> epochs) {
    return Curve.of(
        metric,
        epochs.stream()
            .map(Metric.Epoch::validationScore)
            .filter(Objects::nonNull)
            .filter(score -> score.metric() == metric)
            .map(Score::value)
            .toList());
  }

  private static @Nullable Double speed(
      @Nullable RunResult result, List<Metric.Iteration> batches) {
    if (result != null) {
      return result.imagesPerSecond();
    }
    return batches.isEmpty() ? null : batches.get(batches.size() - 1).imagesPerSecond();
  }

  private static @Nullable Double seconds(RunView run) {
    Instant from = run.startedAt();
    Instant to = run.endedAt();
    return from == null || to == null ? null : Duration.between(from, to).toMillis() / 1000.0;
  }

  public @Nullable Score testScore() {
    Score score = Score.of(testAccuracy, testError);
    return score == null ? null : score.as(scoreMetric());
  }

  /** The score on the validation split after each epoch. */
  public @Nullable Curve validationScores() {
    return validationError == null ? validationAccuracy : validationError;
  }

  /** What the scores of this run measure. */
  public ScoreMetric scoreMetric() {
    ScoreMetric ofLabel = predict == null ? ScoreMetric.ACCURACY : ScoreMetric.forLabel(predict);
    if (estimate != null && ofLabel != ScoreMetric.MAP50) {
      return estimate.score().metric();
    }
    return validationError == null && testError == null ? ofLabel : ScoreMetric.ERROR;
  }
}
