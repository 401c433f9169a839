package io.trainyard.engine.targets;

import java.util.Arrays;

/**
 * The margin of a regression's 90 % prediction interval, by split conformal prediction (Lei et al.,
 * 2018): a new residual is below the k-th smallest of n with probability k / (n + 1).
 */
final class ConformalMargin {
  /** The 95th percentile of Student's t for one to eight degrees of freedom. */
  private static final double[] STUDENT_T = {6.31, 2.92, 2.35, 2.13, 2.02, 1.94, 1.89, 1.86};

  private ConformalMargin() {}

  /**
   * Fewer than nine residuals cannot reach 90 %, so they are assumed to be normally distributed.
   */
  static double of(double[] sortedResiduals) {
    int count = sortedResiduals.length;
    if (count > STUDENT_T.length) {
      return sortedResiduals[(int) Math.ceil(9.0 * (count + 1) / 10) - 1];
    }
    double sumOfSquares = Arrays.stream(sortedResiduals).map(residual -> residual * residual).sum();
    return count == 0
        ? RegressionTarget.BASELINE_MARGIN
        : STUDENT_T[count - 1] * Math.sqrt(sumOfSquares / count);
  }
}
