package io.trainyard.engine.train.parallel;

import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The training loss and score of each step of one worker, measured before the optimizer step. They
 * are plain arrays, because they are sent as JSON with every result.
 *
 * @param scores the scores, with NaN where none was measured
 * @param metric what the scores measure; null if there are none
 */
@SuppressWarnings("ArrayRecordComponent")
public record ShardMetrics(double[] losses, double[] scores, @Nullable ScoreMetric metric) {
  /** Creates metrics without scores. */
  public static ShardMetrics ofLosses(double[] losses) {
    double[] scores = new double[losses.length];
    Arrays.fill(scores, Double.NaN);
    return new ShardMetrics(losses, scores, null);
  }

  /** Writes one step into the arrays, and returns metrics that share them. */
  public ShardMetrics with(int step, double loss, @Nullable Score score) {
    losses[step] = loss;
    if (score == null) {
      return this;
    }
    scores[step] = score.value();
    return new ShardMetrics(losses, scores, score.metric());
  }

  public double meanLoss() {
    return Arrays.stream(losses).average().orElse(Double.NaN);
  }

  public @Nullable Score scoreAt(int iteration) {
    return metric == null || Double.isNaN(scores[iteration]) ? null : metric.of(scores[iteration]);
  }
}
