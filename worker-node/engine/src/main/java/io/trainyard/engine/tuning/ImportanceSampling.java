package io.trainyard.engine.tuning;

import java.util.SplittableRandom;

/**
 * Skips the backward pass of most items that the network already gets right. An item takes part
 * with the probability {@code p = min(1, norm(gradLogits) / NORM_THRESHOLD)}, and its gradient is
 * then divided by p, so the expected gradient stays the same.
 *
 * <p>Unlike the fast path's {@code BatchImportanceSampling}, it has a fixed threshold, because
 * fine-tuning starts the backward pass before it knows the gradients of the whole batch.
 */
public final class ImportanceSampling {
  /** With two classes, this is the norm when the right class has a probability of 72 %. */
  private static final double NORM_THRESHOLD = 0.4;

  private ImportanceSampling() {}

  /** Scales the gradient of an item's logits, or sets it to zero if the item is skipped. */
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
