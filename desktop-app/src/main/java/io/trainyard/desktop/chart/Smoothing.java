package io.trainyard.desktop.chart;

import java.util.Arrays;

/**
 * A moving average over iterations. A point stands for the iterations since the previous one, so
 * the result does not depend on how densely a run reports. The window reaches equally far in both
 * directions, so the curve does not lag, and narrows towards the first and the last point, which
 * keep their values. It ends at a jump in the same way, or an explosion would be drawn before its
 * cause. It continues where it stopped if only new points were added. Not thread-safe.
 */
final class Smoothing {
  /** A larger value would leave no digits for the others in a sum. */
  private static final double LARGEST = 1e9;

  /** A jump is so many times as large as the usual difference between the points before it. */
  private static final double JUMP = 10;

  private static final int MIN_POINTS_BEFORE_JUMP = 3;

  private double strength = Double.NaN;
  private long rewrites = -1;
  private double[] smooth = new double[0];

  /** Up to each point: the sum of the values of all iterations, and how many have a value. */
  private double[] sums = new double[0];

  private double[] counts = new double[0];

  /** Up to each point: a moving average of the absolute differences between neighbours. */
  private double[] differences = new double[0];

  /** For each point, the index of the first point after the latest jump. */
  private int[] starts = new int[0];

  /** The number of points whose windows end before the last point. */
  private int settled;

  /**
   * Returns the smoothed values. Huge values and those that are not finite stay unchanged and have
   * no weight.
   *
   * @param size number of points in use
   * @param wanted the strength, from 0 (no smoothing) to below 1
   * @param rewritten a counter that changes when earlier points change
   */
  double[] smooth(double[] iterations, double[] values, int size, double wanted, long rewritten) {
    if (wanted != strength || rewritten != rewrites) {
      strength = wanted;
      rewrites = rewritten;
      settled = 0;
    }
    sumUp(iterations, values, size);
    for (int i = settled, end = i; i < size; i++) {
      while (end + 1 < size && starts[end + 1] <= i) {
        end++;
      }
      double reach = reach(iterations, i);
      double left = iterations[end] - iterations[i];
      // A jump to the last point may still turn out to be an outlier.
      settled += reach < left || end + 2 < size ? 1 : 0;
      reach = Math.min(reach, left);
      smooth[i] =
          reach > 0 && hasWeight(values[i])
              ? mean(iterations, size, iterations[i - 1] - reach, iterations[i] + reach)
              : values[i];
    }
    return smooth;
  }

  private void sumUp(double[] iterations, double[] values, int size) {
    if (smooth.length < size) {
      smooth = Arrays.copyOf(smooth, values.length);
      sums = Arrays.copyOf(sums, values.length);
      counts = Arrays.copyOf(counts, values.length);
      differences = Arrays.copyOf(differences, values.length);
      starts = Arrays.copyOf(starts, values.length);
    }
    for (int i = Math.max(1, settled); i < size; i++) {
      double count = hasWeight(values[i]) ? iterations[i] - iterations[i - 1] : 0;
      sums[i] = sums[i - 1] + (count > 0 ? count * values[i] : 0);
      counts[i] = counts[i - 1] + count;
      double step = count > 0 && hasWeight(values[i - 1]) ? Math.abs(values[i] - values[i - 1]) : 0;
      double usual = differences[i - 1];
      // The points of a thinned part share one value, which says nothing about the noise.
      differences[i] = step == 0 || usual == 0 ? usual + step : 0.9 * usual + 0.1 * step;
      boolean jumps = step > JUMP * usual && staysAway(values, size, i, JUMP * usual);
      starts[i] = jumps ? i : starts[i - 1];
    }
  }

  /** Whether a step to a point is neither the way to a single outlier, nor the way back. */
  private static boolean staysAway(double[] values, int size, int i, double distance) {
    return i >= MIN_POINTS_BEFORE_JUMP
        && Math.abs(values[i] - values[i - 2]) > distance
        && (i + 1 == size || Math.abs(values[i + 1] - values[i - 1]) > distance);
  }

  /**
   * By how many iterations the window of a point exceeds its own, on each side. A loss falls
   * steeply at first and ever more slowly, so the window grows: at a strength of 0.9 from 30 at
   * iteration 100 to 300 at 10,000.
   */
  private double reach(double[] iterations, int index) {
    double before = iterations[Math.max(starts[index], index - 1)] - iterations[starts[index]];
    return Math.min(before / 2, strength / (1 - strength) * Math.sqrt(iterations[index]) / 3);
  }

  private double mean(double[] iterations, int size, double from, double to) {
    return (at(sums, iterations, size, to) - at(sums, iterations, size, from))
        / (at(counts, iterations, size, to) - at(counts, iterations, size, from));
  }

  /** The value on the straight line between the points around an iteration of their range. */
  static double at(double[] values, double[] iterations, int size, double iteration) {
    int found = Arrays.binarySearch(iterations, 0, size, iteration);
    if (found >= 0) {
      return values[found];
    }
    int next = -found - 1;
    double fraction = (iterations[next] - iteration) / (iterations[next] - iterations[next - 1]);
    return values[next] + fraction * (values[next - 1] - values[next]);
  }

  private static boolean hasWeight(double value) {
    return Math.abs(value) <= LARGEST;
  }
}
