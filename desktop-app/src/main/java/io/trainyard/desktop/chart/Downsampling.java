package io.trainyard.desktop.chart;

import java.util.Arrays;
import java.util.function.IntConsumer;

/**
 * Reduces many points to about two for each pixel column: the minimum and the maximum in their
 * order, so that no peak is lost. It keeps the first and the last point. NaN, infinity and, on a
 * logarithmic axis, values up to 0 become gaps; gaps narrower than a column are closed.
 * Thread-safe.
 */
final class Downsampling {
  /** The range of an axis with larger values would overflow. */
  private static final double LARGEST = 1e150;

  private final double[] x;
  private final double[] y;
  private final int size;
  private final boolean logarithmic;

  /**
   * Uses the first {@code size} points.
   *
   * @param x in ascending order
   */
  Downsampling(double[] x, double[] y, int size, boolean logarithmic) {
    this.x = x;
    this.y = y;
    this.size = size;
    this.logarithmic = logarithmic;
  }

  /**
   * The points of a range and one more on either side, so that lines reach its edges.
   *
   * @param columns width of the range in pixels
   */
  ChartLine reduce(AxisRange range, int columns) {
    int from = Math.max(0, firstNotBelow(range.from(), 0) - 1);
    int to = Math.min(size, firstNotBelow(Math.nextUp(range.to()), from) + 1);
    return to - from <= 2L * columns ? copy(from, to) : reduceColumns(from, to, range, columns);
  }

  /** All points between two indexes, in any order of x. */
  ChartLine copy(int from, int to) {
    double[] values = Arrays.copyOfRange(y, from, to);
    for (int i = 0; i < values.length; i++) {
      values[i] = drawable(values[i]) ? values[i] : Double.NaN;
    }
    return new ChartLine(Arrays.copyOfRange(x, from, to), values, values.length);
  }

  private ChartLine reduceColumns(int from, int to, AxisRange range, int columns) {
    Points out = new Points(2 * columns + 4);
    out.add(from);
    double width = range.width() / columns;
    int start = from + 1;
    for (int column = 1; column <= columns && start < to - 1; column++) {
      boolean last = column == columns;
      int end = last ? to - 1 : firstNotBelow(Math.nextUp(range.from() + column * width), start);
      end = Math.min(end, to - 1);
      if (end > start) {
        extremes(start, end, out::add);
        start = end;
      }
    }
    out.add(to - 1);
    return out.line();
  }

  /**
   * Passes on the indexes of the minimum and the maximum between two indexes, in their order. If
   * all points there are gaps, it passes on the first.
   */
  void extremes(int start, int end, IntConsumer out) {
    int min = -1;
    int max = -1;
    for (int i = start; i < end; i++) {
      double value = y[i];
      if (drawable(value)) {
        min = min < 0 || value < y[min] ? i : min;
        max = max < 0 || value > y[max] ? i : max;
      }
    }
    if (min < 0) {
      out.accept(start);
      return;
    }
    out.accept(Math.min(min, max));
    if (min != max) {
      out.accept(Math.max(min, max));
    }
  }

  private boolean drawable(double value) {
    return logarithmic ? value > 1 / LARGEST && value < LARGEST : Math.abs(value) < LARGEST;
  }

  private int firstNotBelow(double bound, int from) {
    int low = from;
    int high = size;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (x[middle] < bound) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private final class Points {
    private final double[] xs;
    private final double[] ys;
    private int count;

    Points(int capacity) {
      xs = new double[capacity];
      ys = new double[capacity];
    }

    void add(int index) {
      xs[count] = x[index];
      ys[count] = drawable(y[index]) ? y[index] : Double.NaN;
      count++;
    }

    ChartLine line() {
      return new ChartLine(xs, ys, count);
    }
  }
}
