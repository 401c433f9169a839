package io.trainyard.engine.extension.trees;

import java.util.Arrays;

/**
 * A feature whose values are sorted into at most 256 quantile bins, for the histograms of the split
 * search.
 */
final class BinnedColumn {
  /**
   * A threshold lies at this fraction of the gap between two values. It is not one half, because
   * new rows often lie exactly there, and rounding would then decide their side.
   */
  private static final double THRESHOLD_POSITION = 0.4937;

  private final float[] thresholds;
  private final byte[] bins;

  BinnedColumn(float[] values, int maxBins) {
    this.thresholds = thresholds(values, maxBins);
    this.bins = new byte[values.length];
    for (int row = 0; row < values.length; row++) {
      int found = Arrays.binarySearch(thresholds, values[row] + 0f);
      bins[row] = (byte) (found < 0 ? -found - 1 : found + 1);
    }
  }

  /** Chooses bins with about equally many rows. A frequent value takes only one bin. */
  private static float[] thresholds(float[] values, int maxBins) {
    float[] sorted = values.clone();
    Arrays.sort(sorted);
    int gaps = gaps(sorted);
    float[] thresholds = new float[Math.min(gaps, maxBins - 1)];
    int count = 0;
    for (int row = 1, binStart = 0; row < sorted.length && count < thresholds.length; row++) {
      if (sorted[row] > sorted[row - 1]) {
        boolean full = (long) (row - binStart) * (maxBins - count) >= sorted.length - binStart;
        if (full || gaps <= thresholds.length - count) {
          thresholds[count++] = between(sorted[row - 1], sorted[row]);
          binStart = row;
        }
        gaps--;
      }
    }
    return Arrays.copyOf(thresholds, count);
  }

  private static int gaps(float[] sorted) {
    int gaps = 0;
    for (int row = 1; row < sorted.length; row++) {
      gaps += sorted[row] > sorted[row - 1] ? 1 : 0;
    }
    return gaps;
  }

  /** Returns a threshold away from both values, because an export may round them differently. */
  private static float between(float lower, float higher) {
    double threshold = lower + THRESHOLD_POSITION * (higher - (double) lower);
    // Adding zero turns -0 into 0, which a binary search would treat as different values.
    return Math.max(Math.nextUp(lower), (float) threshold) + 0f;
  }

  int binCount() {
    return thresholds.length + 1;
  }

  int binOf(int row) {
    return bins[row] & 0xFF;
  }

  /** Returns the threshold below which values are in this bin or a lower one. */
  float thresholdAfter(int bin) {
    return thresholds[bin];
  }
}
