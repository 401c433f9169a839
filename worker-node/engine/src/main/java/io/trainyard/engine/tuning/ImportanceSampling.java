package io.trainyard.engine.tuning;

import java.util.SplittableRandom;

/**
 * Saves the backward pass of most items that the network has learned already. An item with a small
 * error takes part with a probability in proportion to it, and then counts so much more, so the
 * expected gradient stays the same.
 */
public final class ImportanceSampling {
  /** An error of this length always takes part. With two classes, the right one then has 72 %. */
  private static final double LARGE_ERROR = 0.4;

  private ImportanceSampling() {}

  /** Scales the errors of an item's outputs, or sets them to zero. */
  public static void apply(float[] errors, long seed) {
    double squares = 0;
    for (float error : errors) {
      squares += (double) error * error;
    }
    double probability = Math.sqrt(squares) / LARGE_ERROR;
    if (probability < 1) {
      double weight = new SplittableRandom(seed).nextDouble() < probability ? 1 / probability : 0;
      for (int i = 0; i < errors.length; i++) {
        errors[i] = (float) (errors[i] * weight);
      }
    }
  }
}
