package io.trainyard.contract.score;

/**
 * The score on a changed dataset, by its newest labels. It flatters a model if the changes followed
 * a model's answers.
 *
 * @param low with {@code high} the 95 % interval
 */
public record ChangedScore(double value, double low, double high, double baseline) {
  public ChangedScore {
    if (!(0 <= low
        && low <= value
        && value <= high
        && baseline >= 0
        && Double.isFinite(high + baseline))) {
      throw new IllegalArgumentException("a score of " + value + " from " + low + " to " + high);
    }
  }
}
