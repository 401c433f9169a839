package io.trainyard.desktop.chart;

import java.util.Arrays;
import java.util.BitSet;

/**
 * Limits the memory of a long series by selecting points from which a chart looks the same. The
 * range of the older points is divided into parts of the same width; each keeps its first, last,
 * lowest and highest point (M4; Jugel et al., 2014). The newest points all stay, because they are
 * looked at most closely. The lowest and highest points say little about the usual value, so the
 * kept points get the mean of their part for smoothing. Stateless.
 */
final class PointThinning {
  private static final int MAX_POINTS_PER_PART = 4;

  private PointThinning() {}

  /**
   * The indexes of the points to keep: at most half of them.
   *
   * @param x in ascending order
   * @param means the values for smoothing; those of the older points to keep are replaced
   * @param size number of points in use
   */
  static BitSet select(double[] x, double[] y, double[] means, int size) {
    BitSet kept = new BitSet(size);
    int newest = size - size / 4;
    kept.set(newest, size);
    int parts = Math.max(1, size / 4 / MAX_POINTS_PER_PART);
    double width = (x[newest - 1] - x[0]) / parts;
    Downsampling points = new Downsampling(x, y, size, false);
    int start = 0;
    for (int part = 1; start < newest; part++) {
      double end = part < parts ? x[0] + part * width : Double.POSITIVE_INFINITY;
      int next = start;
      while (next < newest && x[next] < end) {
        next++;
      }
      if (next > start) {
        kept.set(start);
        kept.set(next - 1);
        points.extremes(start, next, kept::set);
        average(means, start, next);
        start = next;
      }
    }
    return kept;
  }

  private static void average(double[] means, int start, int end) {
    double mean =
        Arrays.stream(means, start, end).filter(Double::isFinite).average().orElse(Double.NaN);
    for (int i = start; i < end; i++) {
      means[i] = Double.isFinite(means[i]) ? mean : means[i];
    }
  }
}
