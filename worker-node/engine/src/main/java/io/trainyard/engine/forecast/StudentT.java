package io.trainyard.engine.forecast;

/** Student's t-distribution, for conclusions from a few backtests. */
final class StudentT {
  private StudentT() {}

  /** The 95 % quantile, by the first terms of its series. */
  static double quantile(double freedom) {
    return 1.645 + 1.524 / freedom + 1.420 / Math.pow(freedom, 2) + 0.983 / Math.pow(freedom, 3);
  }
}
