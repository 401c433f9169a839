package io.trainyard.engine.trees;

import java.util.Arrays;

/** A column whose values are sorted into at most 256 bins with about equally many rows. */
final class BinnedColumn {
  /** Not a half: a new row often lies exactly there, and rounding would choose its side. */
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

  /** A frequent value takes one bin, and leaves the others to the remaining rows. */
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

  /** Away from both values, which an export may compute with other last bits. */
  private static float between(float lower, float higher) {
    double threshold = lower + THRESHOLD_POSITION * (higher - (double) lower);
    // Adding zero turns -0 into 0, which a binary search tells apart.
    return Math.max(Math.nextUp(lower), (float) threshold) + 0f;
  }

  int binCount() {
    return thresholds.length + 1;
  }

  int binOf(int row) {
    return bins[row] & 0xFF;
  }

  /** Values below it are in this bin or a lower one. */
  float thresholdAfter(int bin) {
    return thresholds[bin];
  }
}
