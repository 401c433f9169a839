package io.trainyard.client.compare;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TrainingWork;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.contract.telemetry.RunSeries;
import java.util.Optional;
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

  /** Summarises a training or a script. */
  public static Outcome of(RunView run, RunSeries series) {
    RunResult result = run.result();
    // The scale of a score that a script logs under the same name is unknown.
    Optional<RunSeries> scores = run.asTraining().map(training -> series);
    return new Outcome(
        run.runId(),
        run.name(),
        run.state(),
        curve(ScoreMetric.LOSS, series.curve(series.loss())),
        curve(ScoreMetric.LOSS, series.curve(series.validationLoss())),
        curve(
            ScoreMetric.ACCURACY, scores.flatMap(all -> all.curve(RunSeries.VALIDATION_ACCURACY))),
        Score.accuracyOf(run.testScore()),
        result == null ? null : result.testLoss(),
        speed(result, series),
        run.took(),
        EarlyStopping.epochOf(run),
        curve(ScoreMetric.ERROR, scores.flatMap(all -> all.curve(RunSeries.VALIDATION_ERROR))),
        Score.errorOf(run.testScore()),
        result == null ? null : result.withEstimate().estimate(),
        run.asTraining().map(TrainingWork::predict).orElse(null));
  }

  private static @Nullable Curve curve(ScoreMetric metric, Optional<RunSeries.Curve> named) {
    return named.map(curve -> Curve.of(metric, curve.values())).orElse(null);
  }

  private static @Nullable Double speed(@Nullable RunResult result, RunSeries series) {
    if (result != null) {
      return result.imagesPerSecond();
    }
    return series.curve(RunSeries.SPEED).map(RunSeries.Curve::last).orElse(null);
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
