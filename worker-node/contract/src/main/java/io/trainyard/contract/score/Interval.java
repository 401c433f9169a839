package io.trainyard.contract.score;

/** A 95 % confidence interval. */
public record Interval(double low, double high) {

  private static final double Z = 1.96;

  /** Wilson's interval, which stays within 0 and 1 and has a width even if all items are right. */
  public static Interval ofShare(double share, double items) {
    double weight = Z * Z / items;
    double centre = (share + weight / 2) / (1 + weight);
    double half = Math.sqrt(weight * share * (1 - share) + weight * weight / 4) / (1 + weight);
    return new Interval(
        Math.min(share, Math.max(0, centre - half)), Math.max(share, Math.min(1, centre + half)));
  }

  /**
   * For values that are never negative, such as errors. A few large ones decide their mean, and a
   * sample tends to miss those, so the interval is even on a logarithmic scale.
   *
   * @param deviation standard deviation of the values
   */
  static Interval ofPositiveMean(double mean, double deviation, double items) {
    if (mean == 0) {
      return new Interval(0, 0);
    }
    double freedom = Math.max(1, items - 1);
    // Few values often look more alike than they are. Normal errors have this relative spread.
    double spread = Math.max(deviation / mean, 0.75);
    double factor = StrictMath.exp(Math.min(student(freedom) * spread / Math.sqrt(freedom), 5));
    return new Interval(mean / factor, mean * factor);
  }

  /** The 97.5 % quantile of Student's distribution, by the first terms of its series. */
  private static double student(double freedom) {
    return Z + 2.372 / freedom + 2.823 / (freedom * freedom);
  }
}
