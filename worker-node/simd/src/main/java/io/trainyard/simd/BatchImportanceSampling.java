package io.trainyard.simd;

import io.trainyard.simd.Layer.Pass;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Chooses the items of a backward pass by importance sampling. An item whose error is shorter than
 * a threshold takes part with a probability in proportion to that length, and then counts so much
 * more. So the expected gradient stays the same. See docs/decisions/0048-importance-sampling.md.
 */
final class BatchImportanceSampling {

  /**
   * As a share of the errors' sum of squares: a batch of 128 items gets the noise of one of 125.
   */
  private static final double ADDED_VARIANCE = 0.02;

  /** With the usual noise, an LSTM loses a little accuracy. */
  private static final double LSTM_ADDED_VARIANCE = ADDED_VARIANCE / 4;

  /** With more of the items, a sample saves too little time to be worth any noise. */
  private static final double MAX_SAMPLED_FRACTION = 0.8;

  private final double addedVariance;

  BatchImportanceSampling(List<Layer> layers) {
    boolean recurrent = layers.stream().anyMatch(LstmLayer.class::isInstance);
    this.addedVariance = recurrent ? LSTM_ADDED_VARIANCE : ADDED_VARIANCE;
  }

  /** Returns the backward pass of a forward pass, and scales the errors of its items. */
  Pass draw(Matrix gradLogits, int outputSize, Pass forward) {
    double[] norms = new double[forward.batchSize()];
    double sumOfSquares = 0;
    for (int item = 0; item < norms.length; item++) {
      norms[item] = norm(gradLogits.row(item), outputSize);
      sumOfSquares += norms[item] * norms[item];
    }
    // Errors that are not finite must reach the weights, to show that the training has diverged.
    if (sumOfSquares == 0 || !Double.isFinite(sumOfSquares)) {
      return forward;
    }
    double threshold = threshold(norms, addedVariance * sumOfSquares);
    if (expectedSize(norms, threshold) > MAX_SAMPLED_FRACTION * norms.length) {
      return forward;
    }
    // The seeds of dropout lie above that of the batch.
    int[] items = choose(norms, threshold, forward.seed() - 1 - forward.firstItem());
    for (int item : items) {
      scale(gradLogits.row(item), outputSize, Math.max(1, threshold / norms[item]));
    }
    return forward.subset(items);
  }

  /**
   * A length n below the threshold t adds the variance n (t - n). The longest error always takes
   * part, so a sample is never empty.
   */
  private static double threshold(double[] norms, double variance) {
    double[] sorted = norms.clone();
    Arrays.sort(sorted);
    double sum = 0;
    double sumOfSquares = 0;
    for (double norm : sorted) {
      if (norm * sum - sumOfSquares > variance) {
        return (variance + sumOfSquares) / sum;
      }
      sum += norm;
      sumOfSquares += norm * norm;
    }
    return sorted[sorted.length - 1];
  }

  private static double expectedSize(double[] norms, double threshold) {
    double size = 0;
    for (double norm : norms) {
      size += Math.min(1, norm / threshold);
    }
    return size;
  }

  private static int[] choose(double[] norms, double threshold, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    int[] chosen = new int[norms.length];
    int count = 0;
    for (int item = 0; item < norms.length; item++) {
      if (random.nextDouble() < norms[item] / threshold) {
        chosen[count++] = item;
      }
    }
    return Arrays.copyOf(chosen, count);
  }

  private static double norm(float[] gradient, int outputSize) {
    double sumOfSquares = 0;
    for (int i = 0; i < outputSize; i++) {
      sumOfSquares += (double) gradient[i] * gradient[i];
    }
    return Math.sqrt(sumOfSquares);
  }

  private static void scale(float[] gradient, int outputSize, double factor) {
    for (int i = 0; i < outputSize; i++) {
      gradient[i] = (float) (gradient[i] * factor);
    }
  }
}
