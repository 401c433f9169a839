package io.trainyard.contract.score;

import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * How good a model is on some items. Code that compares, sorts or shows results uses this type, so
 * it need not know the metric. Stored records have fields for the accuracy, and offer each as a
 * score, too.
 */
public record Score(ScoreMetric metric, double value) {
  /** Scores of different metrics cannot be compared, so they are grouped. Null comes last. */
  public static final Comparator<@Nullable Score> BEST_FIRST =
      Comparator.nullsLast(
          Comparator.comparing(Score::metric)
              .thenComparing(
                  (first, other) -> first.metric.bestFirst().compare(first.value, other.value)));

  /** The score in a field for the accuracy that may be null. */
  public static @Nullable Score ofAccuracy(@Nullable Double accuracy) {
    return accuracy == null ? null : ScoreMetric.ACCURACY.of(accuracy);
  }

  /** The value for such a field; null without a score, and unless it is a share. */
  public static @Nullable Double accuracyOf(@Nullable Score score) {
    return score == null || !score.metric.isShare() ? null : score.value;
  }

  /** The score in a pair of fields of which at most one counts; the error comes first. */
  public static @Nullable Score of(@Nullable Double accuracy, @Nullable Double error) {
    return error == null ? ofAccuracy(accuracy) : ScoreMetric.ERROR.of(error);
  }

  /** The value for a field for the error; null without a score, and for another metric. */
  public static @Nullable Double errorOf(@Nullable Score score) {
    return score == null || score.metric != ScoreMetric.ERROR ? null : score.value;
  }

  /** The value for a field that cannot be null; 0 unless it is a share. */
  public double accuracyOrZero() {
    return metric.isShare() ? value : 0;
  }

  /** A score from a field for the accuracy, under the name that the metric of its run has. */
  public Score as(ScoreMetric ofRun) {
    return metric.isShare() && ofRun.isShare() ? ofRun.of(value) : this;
  }

  /**
   * Returns false if both are equally good.
   *
   * @throws IllegalArgumentException if the other score has another metric
   */
  public boolean isBetterThan(Score other) {
    if (as(other.metric).metric != other.metric) {
      throw new IllegalArgumentException(metric + " cannot be compared with " + other.metric);
    }
    return metric.bestFirst().compare(value, other.value) < 0;
  }
}
