package io.trainyard.simd.featuremap;

import java.nio.FloatBuffer;
import java.util.stream.IntStream;

/**
 * The rules for the statistics of a {@link BatchNormLayer}. DL4J's fallback and exports share them,
 * so this class must load without the Vector API.
 */
public final class BatchStatistics {
  /** The running statistics are a mean of about the last 40 micro-batches. */
  private static final double MOMENTUM = 0.05;

  /** It keeps the logarithm finite, and is negligible beside epsilon. */
  private static final double MIN_VARIANCE = 1e-12;

  private BatchStatistics() {}

  /**
   * Returns the first item of each micro-batch, followed by the batch size. The sizes are even,
   * because a small remainder would have noisy statistics.
   */
  public static int[] groups(int batchSize, int maxItems) {
    int count = (batchSize + maxItems - 1) / maxItems;
    return IntStream.rangeClosed(0, count).map(i -> (int) ((long) i * batchSize / count)).toArray();
  }

  /** Converts a stored logarithm of a standard deviation. */
  public static double variance(double logDeviation) {
    return StrictMath.pow(10, 2 * logDeviation);
  }

  /**
   * Moves the running statistics, which begin at this index, towards those of a micro-batch. The
   * first micro-batches move them further, so that nothing of the initial values remains after a
   * short training.
   */
  public static void update(
      FloatBuffer parameters,
      int first,
      float[] means,
      float[] variances,
      long earlierMicroBatches) {
    double momentum = Math.max(MOMENTUM, 2.0 / (earlierMicroBatches + 2));
    for (int channel = 0; channel < variances.length; channel++) {
      int at = first + channel;
      parameters.put(at, (float) ((1 - momentum) * parameters.get(at) + momentum * means[channel]));
      at += variances.length;
      double running =
          (1 - momentum) * variance(parameters.get(at)) + momentum * variances[channel];
      parameters.put(at, (float) (StrictMath.log10(Math.max(MIN_VARIANCE, running)) / 2));
    }
  }
}
