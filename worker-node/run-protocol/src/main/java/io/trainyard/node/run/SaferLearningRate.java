package io.trainyard.node.run;

import java.math.BigDecimal;

/** The learning rate that a diverged run advises, and with which it is continued. */
public final class SaferLearningRate {
  private static final double HIGHEST_USUAL = 0.01;

  private SaferLearningRate() {}

  /**
   * A tenth of the last rate, unless the submitted or a usual one is lower.
   *
   * @param submitted the rate with which the run started
   * @param last the rate with which it diverged
   */
  public static double of(double submitted, double last) {
    double tenth = BigDecimal.valueOf(last).movePointLeft(1).doubleValue();
    return Math.min(tenth, Math.min(submitted, HIGHEST_USUAL));
  }
}
