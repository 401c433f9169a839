package io.trainyard.engine.extension.forecast;

/** Student's t-distribution, for conclusions from a few backtests. */
final class StudentT {
  private StudentT() {}

  /** Approximates the 95 % quantile by the first terms of its series expansion. */
  static double quantile(double degreesOfFreedom) {
    return 1.645
        + 1.524 / degreesOfFreedom
        + 1.420 / Math.pow(degreesOfFreedom, 2)
        + 0.983 / Math.pow(degreesOfFreedom, 3);
  }
}
