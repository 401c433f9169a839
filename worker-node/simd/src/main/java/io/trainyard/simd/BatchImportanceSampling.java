package io.trainyard.simd;

import io.trainyard.simd.Layer.Pass;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Chooses the items of a micro-batch that take part in the backward pass. An item is chosen with
 * the probability {@code p = min(1, norm(gradLogits) / threshold)}, and its gradient is then
 * divided by p. So the expected gradient stays the same, and items that the network already gets
 * right cost little. See docs/decisions/0048-importance-sampling.md.
 */
final class BatchImportanceSampling {

  /**
   * The variance that sampling may add, as a fraction of the sum of the squared norms. It gives a
   * batch of 128 items the noise of one of 125.
   */
  private static final double ADDED_VARIANCE = 0.02;

  /** An LSTM gets less noise, because it loses a little accuracy with the usual amount. */
  private static final double LSTM_ADDED_VARIANCE = ADDED_VARIANCE / 4;

  /** A larger sample saves too little time to be worth any noise. */
  private static final double MAX_SAMPLED_FRACTION = 0.8;

  private final double addedVariance;

  BatchImportanceSampling(List<Layer> layers) {
    boolean recurrent = layers.stream().anyMatch(LstmLayer.class::isInstance);
    this.addedVariance = recurrent ? LSTM_ADDED_VARIANCE : ADDED_VARIANCE;
  }

  /**
   * Returns the backward pass with the chosen items, and scales their gradients in place.
   *
   * @param gradLogits a matrix of shape (batch, outputSize)
   */
  Pass draw(Matrix gradLogits, int outputSize, Pass forward) {
    double[] norms = new double[forward.batchSize()];
    double sumOfSquares = 0;
    for (int item = 0; item < norms.length; item++) {
      norms[item] = norm(gradLogits.row(item), outputSize);
      sumOfSquares += norms[item] * norms[item];
    }
    // Gradients that are not finite must reach the weights, to show that training has diverged.
    if (sumOfSquares == 0 || !Double.isFinite(sumOfSquares)) {
      return forward;
    }
    double threshold = threshold(norms, addedVariance * sumOfSquares);
    if (expectedSize(norms, threshold) > MAX_SAMPLED_FRACTION * norms.length) {
      return forward;
    }
    // Dropout uses the seeds above that of the batch, so sampling uses those below it.
    int[] items = choose(norms, threshold, forward.seed() - 1 - forward.firstItem());
    for (int item : items) {
      scale(gradLogits.row(item), outputSize, Math.max(1, threshold / norms[item]));
    }
    return forward.subset(items);
  }

  /**
   * Returns the threshold t at which sampling adds the given variance. Each norm n below t adds n
   * (t - n). The threshold never exceeds the largest norm, so a sample is never empty.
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
