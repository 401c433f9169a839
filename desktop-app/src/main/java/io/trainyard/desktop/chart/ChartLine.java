package io.trainyard.desktop.chart;

import java.util.Arrays;
import java.util.stream.DoubleStream;

/**
 * The points of a curve, in order; NaN values are gaps. The arrays must not change.
 *
 * @param size number of points in use
 */
@SuppressWarnings("ArrayRecordComponent") // never compared; boxed values would be slow
public record ChartLine(double[] x, double[] y, int size) {
  public static final ChartLine EMPTY = new ChartLine(new double[0], new double[0], 0);

  /** NaN if the line has no value. */
  public double min() {
    return values().min().orElse(Double.NaN);
  }

  /** NaN if the line has no value. */
  public double max() {
    return values().max().orElse(Double.NaN);
  }

  private DoubleStream values() {
    return Arrays.stream(y, 0, size).filter(value -> !Double.isNaN(value));
  }
}
