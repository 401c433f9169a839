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
  private static final double ADDED_VARIANCE_OF_LSTM = ADDED_VARIANCE / 4;

  /** With more of the items, a sample saves too little time to be worth any noise. */
  private static final double LARGEST_SHARE = 0.8;

  private final double addedVariance;

  BatchImportanceSampling(List<Layer> layers) {
    boolean recurrent = layers.stream().anyMatch(LstmLayer.class::isInstance);
    this.addedVariance = recurrent ? ADDED_VARIANCE_OF_LSTM : ADDED_VARIANCE;
  }

  /** Returns the backward pass of a forward pass, and scales the errors of its items. */
  Pass draw(Matrix errors, int outputs, Pass forward) {
    double[] lengths = new double[forward.batchSize()];
    double squares = 0;
    for (int item = 0; item < lengths.length; item++) {
      lengths[item] = length(errors.row(item), outputs);
      squares += lengths[item] * lengths[item];
    }
    // Errors that are not finite must reach the weights, to show that the training has diverged.
    if (squares == 0 || !Double.isFinite(squares)) {
      return forward;
    }
    double threshold = threshold(lengths, addedVariance * squares);
    if (expectedSize(lengths, threshold) > LARGEST_SHARE * lengths.length) {
      return forward;
    }
    // The seeds of dropout lie above that of the batch.
    int[] items = choose(lengths, threshold, forward.seed() - 1 - forward.firstItem());
    for (int item : items) {
      scale(errors.row(item), outputs, Math.max(1, threshold / lengths[item]));
    }
    return forward.subset(items);
  }

  /**
   * A length n below the threshold t adds the variance n (t - n). The longest error always takes
   * part, so a sample is never empty.
   */
  private static double threshold(double[] lengths, double variance) {
    double[] sorted = lengths.clone();
    Arrays.sort(sorted);
    double sum = 0;
    double squares = 0;
    for (double length : sorted) {
      if (length * sum - squares > variance) {
        return (variance + squares) / sum;
      }
      sum += length;
      squares += length * length;
    }
    return sorted[sorted.length - 1];
  }

  private static double expectedSize(double[] lengths, double threshold) {
    double size = 0;
    for (double length : lengths) {
      size += Math.min(1, length / threshold);
    }
    return size;
  }

  private static int[] choose(double[] lengths, double threshold, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    int[] chosen = new int[lengths.length];
    int count = 0;
    for (int item = 0; item < lengths.length; item++) {
      if (random.nextDouble() < lengths[item] / threshold) {
        chosen[count++] = item;
      }
    }
    return Arrays.copyOf(chosen, count);
  }

  private static double length(float[] error, int outputs) {
    double squares = 0;
    for (int i = 0; i < outputs; i++) {
      squares += (double) error[i] * error[i];
    }
    return Math.sqrt(squares);
  }

  private static void scale(float[] error, int outputs, double factor) {
    for (int i = 0; i < outputs; i++) {
      error[i] = (float) (error[i] * factor);
    }
  }
}
