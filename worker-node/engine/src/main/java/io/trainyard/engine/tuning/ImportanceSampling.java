package io.trainyard.engine.tuning;

import java.util.SplittableRandom;

/**
 * Saves the backward pass of most items that the network has learned already. An item with a small
 * error takes part with a probability in proportion to it, and then counts so much more, so the
 * expected gradient stays the same.
 */
public final class ImportanceSampling {
  /** An error of this length always takes part. With two classes, the right one then has 72 %. */
  private static final double NORM_THRESHOLD = 0.4;

  private ImportanceSampling() {}

  /** Scales the errors of an item's outputs, or sets them to zero. */
  public static void apply(float[] gradLogits, long seed) {
    double sumOfSquares = 0;
    for (float gradient : gradLogits) {
      sumOfSquares += (double) gradient * gradient;
    }
    double probability = Math.sqrt(sumOfSquares) / NORM_THRESHOLD;
    if (probability < 1) {
      double weight = new SplittableRandom(seed).nextDouble() < probability ? 1 / probability : 0;
      for (int i = 0; i < gradLogits.length; i++) {
        gradLogits[i] = (float) (gradLogits[i] * weight);
      }
    }
  }
}
