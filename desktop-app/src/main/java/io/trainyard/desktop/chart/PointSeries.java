package io.trainyard.desktop.chart;

import io.trainyard.contract.telemetry.Counting;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The points of one metric of one run, ordered by iteration. When a new attempt repeats iterations
 * since a checkpoint, the points of the old attempt are removed. A series that reaches its maximum
 * size drops points that a chart cannot show, so it takes no more memory for a longer run.
 * Thread-safe.
 */
public final class PointSeries implements CurveData {
  private static final int FIRST_CAPACITY = 16;

  /** This leaves several points for each pixel column, even when the chart is zoomed in. */
  private static final int DEFAULT_MAX_SIZE = 50_000;

  private static final int SMALLEST_MAX_SIZE = 16;
  private static final int OUTLINE_STEPS = 119;

  private final int maxSize;

  private final Smoothing smoothing = new Smoothing();
  private double[] iterations = new double[FIRST_CAPACITY];
  private double[] millis = new double[FIRST_CAPACITY];
  private double[] values = new double[FIRST_CAPACITY];

  /** The values for smoothing: after thinning, the means of all points around. */
  private double[] means = new double[FIRST_CAPACITY];

  private int[] attempts = new int[FIRST_CAPACITY];
  private int size;
  private long rewrites;
  private long version;
  private Counting counting = Counting.EVERYTHING;

  public PointSeries() {
    this(DEFAULT_MAX_SIZE);
  }

  /**
   * Creates a series for a chart of another size.
   *
   * @param maxSize maximum number of points, at least 16
   */
  public PointSeries(int maxSize) {
    if (maxSize < SMALLEST_MAX_SIZE) {
      throw new IllegalArgumentException("too few points: " + maxSize);
    }
    this.maxSize = maxSize;
  }

  /** The unit of the horizontal axis. */
  public enum Axis {
    /** Iterations over all epochs. */
    ITERATION,
    TIME,
    /** The values of a metric, which only a {@link LoadedCurve} can have. */
    METRIC
  }

  /**
   * A point.
   *
   * @param atMillis time in milliseconds since the epoch
   */
  public record Point(int attempt, long iteration, long atMillis, double value) {}

  /**
   * The view for which the series is reduced.
   *
   * @param originMillis second 0 of the time axis, in milliseconds since the epoch
   * @param smoothing its strength, from 0 (no smoothing) to below 1
   * @param columns width of the range in pixels
   */
  public record Drawing(
      Axis axis,
      long originMillis,
      double smoothing,
      boolean logarithmic,
      AxisRange range,
      int columns) {}

  /**
   * Adds a point unless it belongs to a replaced part of an attempt. A point of a later attempt
   * replaces those of earlier attempts from its iteration on. Adding a point again changes nothing.
   */
  public void add(Point point) {
    add(point, point.value());
  }

  /**
   * Adds a point of a selection.
   *
   * @param mean the mean of the points around it, for smoothing
   */
  public synchronized void add(Point point, double mean) {
    if (!counting.metric(point.attempt(), point.iteration()) || isRepeatedByLaterAttempt(point)) {
      return;
    }
    removeRepeatedBy(point);
    if (size == maxSize) {
      keep(PointThinning.select(iterations, values, means, size));
    }
    if (size == 0 || iterations[size - 1] < point.iteration()) {
      makeRoom();
      put(size++, point, mean);
    } else {
      insert(point, mean);
    }
    version++;
  }

  private boolean isRepeatedByLaterAttempt(Point point) {
    return size > 0
        && attempts[size - 1] > point.attempt()
        && iterations[size - 1] < point.iteration();
  }

  private void removeRepeatedBy(Point point) {
    int before = size;
    while (size > 0
        && attempts[size - 1] < point.attempt()
        && iterations[size - 1] >= point.iteration()) {
      size--;
    }
    rewrites += size < before ? 1 : 0;
  }

  /** Removes the points that no longer count, given the attempts of the run. */
  public synchronized void recount(Counting known) {
    counting = known;
    BitSet counted = new BitSet(size);
    for (int i = 0; i < size; i++) {
      counted.set(i, known.metric(attempts[i], (long) iterations[i]));
    }
    keep(counted);
  }

  private void keep(BitSet kept) {
    int count = 0;
    for (int i = kept.nextSetBit(0); i >= 0; i = kept.nextSetBit(i + 1)) {
      move(i, count++);
    }
    if (count < size) {
      size = count;
      rewrites++;
      version++;
    }
  }

  public synchronized void clear() {
    size = 0;
    rewrites++;
    version++;
  }

  public synchronized int size() {
    return size;
  }

  @Override
  public synchronized long version() {
    return version;
  }

  public synchronized Point get(int index) {
    return new Point(
        attempts[index], (long) iterations[index], (long) millis[index], values[index]);
  }

  /** The finite values of the smoothed curve at equal distances, for a curve without axes. */
  public synchronized double[] outline() {
    if (size < 2) {
      return new double[0];
    }
    double[] smooth = smooth(SharedChartSettings.DEFAULT_SMOOTHING);
    double length = iterations[size - 1] - iterations[0];
    return IntStream.rangeClosed(0, OUTLINE_STEPS)
        .mapToDouble(step -> iterations[0] + length * step / OUTLINE_STEPS)
        .map(iteration -> Smoothing.at(smooth, iterations, size, iteration))
        .filter(Double::isFinite)
        .toArray();
  }

  public synchronized @Nullable Point last() {
    return size == 0 ? null : get(size - 1);
  }

  /** The range of the finite values; null without any. */
  public synchronized @Nullable Extremes extremes() {
    double min = Double.POSITIVE_INFINITY;
    double max = Double.NEGATIVE_INFINITY;
    for (int i = 0; i < size; i++) {
      if (Double.isFinite(values[i])) {
        min = Math.min(min, values[i]);
        max = Math.max(max, values[i]);
      }
    }
    return min > max ? null : new Extremes(min, max);
  }

  public record Extremes(double min, double max) {}

  /** The point nearest to a value of the axis; null without points. */
  public synchronized @Nullable Point nearest(Axis axis, long originMillis, double value) {
    if (size == 0) {
      return null;
    }
    double[] x = x(axis);
    double wanted = axis == Axis.TIME ? originMillis + 1000 * value : value;
    int found = Arrays.binarySearch(x, 0, size, wanted);
    int after = Math.min(found < 0 ? -found - 1 : found, size - 1);
    int before = Math.max(0, after - 1);
    return get(wanted - x[before] <= x[after] - wanted ? before : after);
  }

  @Override
  public double valueAt(Axis axis, long originMillis, double x) {
    Point point = nearest(axis, originMillis, x);
    return point == null ? Double.NaN : point.value();
  }

  @Override
  public synchronized @Nullable AxisRange extent(Axis axis, long originMillis) {
    if (size == 0) {
      return null;
    }
    return axis == Axis.ITERATION
        ? new AxisRange(iterations[0], iterations[size - 1])
        : new AxisRange(seconds(millis[0], originMillis), seconds(millis[size - 1], originMillis));
  }

  @Override
  public synchronized ChartLine raw(Drawing drawing) {
    return reduce(values, drawing);
  }

  @Override
  public synchronized ChartLine smoothed(Drawing drawing) {
    return reduce(smooth(drawing.smoothing()), drawing);
  }

  /** Begins and ends at reported values, also if those points have the mean of a thinned part. */
  private double[] smooth(double strength) {
    double[] smooth = smoothing.smooth(iterations, means, size, strength, rewrites);
    if (size > 0) {
      smooth[0] = values[0];
      smooth[size - 1] = values[size - 1];
    }
    return smooth;
  }

  private ChartLine reduce(double[] y, Drawing drawing) {
    boolean log = drawing.logarithmic();
    if (drawing.axis() == Axis.ITERATION) {
      return new Downsampling(iterations, y, size, log).reduce(drawing.range(), drawing.columns());
    }
    long origin = drawing.originMillis();
    AxisRange seconds = drawing.range();
    AxisRange range = new AxisRange(origin + 1000 * seconds.from(), origin + 1000 * seconds.to());
    ChartLine line = new Downsampling(millis, y, size, log).reduce(range, drawing.columns());
    for (int i = 0; i < line.size(); i++) {
      line.x()[i] = seconds(line.x()[i], origin);
    }
    return line;
  }

  private static double seconds(double millis, long originMillis) {
    return (millis - originMillis) / 1000;
  }

  private double[] x(Axis axis) {
    return axis == Axis.ITERATION ? iterations : millis;
  }

  private void insert(Point point, double mean) {
    int found = Arrays.binarySearch(iterations, 0, size, (double) point.iteration());
    if (found >= 0) {
      if (attempts[found] <= point.attempt()) {
        put(found, point, mean);
        rewrites++;
      }
      return;
    }
    int index = -found - 1;
    makeRoom();
    shift(iterations, index);
    shift(millis, index);
    shift(values, index);
    shift(means, index);
    System.arraycopy(attempts, index, attempts, index + 1, size - index);
    size++;
    put(index, point, mean);
    rewrites++;
  }

  private void shift(double[] array, int index) {
    System.arraycopy(array, index, array, index + 1, size - index);
  }

  private void put(int index, Point point, double mean) {
    iterations[index] = point.iteration();
    // The clocks of two workers may differ, but the time axis must ascend.
    millis[index] =
        index == 0 ? point.atMillis() : Math.max(millis[index - 1], (double) point.atMillis());
    values[index] = point.value();
    means[index] = mean;
    attempts[index] = point.attempt();
  }

  private void move(int from, int to) {
    iterations[to] = iterations[from];
    millis[to] = millis[from];
    values[to] = values[from];
    means[to] = means[from];
    attempts[to] = attempts[from];
  }

  private void makeRoom() {
    if (size < values.length) {
      return;
    }
    int capacity = Math.min(maxSize, size + (size >> 1));
    iterations = Arrays.copyOf(iterations, capacity);
    millis = Arrays.copyOf(millis, capacity);
    values = Arrays.copyOf(values, capacity);
    means = Arrays.copyOf(means, capacity);
    attempts = Arrays.copyOf(attempts, capacity);
  }
}
