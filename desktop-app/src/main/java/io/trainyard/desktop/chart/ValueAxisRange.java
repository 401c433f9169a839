package io.trainyard.desktop.chart;

import java.util.List;

/** Chooses the range of the vertical axis. */
public enum ValueAxisRange {
  /** For losses and rates: starts at 0. */
  FROM_ZERO,
  /** For values of any meaning: close to them. */
  FITTING,
  /** For fractions: close to the values, never beyond 0 and 1. */
  SHARE;

  private static final double PADDING = 0.05;
  private static final double MIN_MARGIN = 0.005;
  private static final AxisRange EMPTY = new AxisRange(0, 1);
  private static final AxisRange EMPTY_LOGARITHMIC = new AxisRange(0.1, 1);

  public AxisRange linear(double min, double max) {
    return switch (this) {
      case FROM_ZERO ->
          new AxisRange(min < 0 ? min * (1 + PADDING) : 0, max <= 0 ? 1 : max * (1 + PADDING));
      case FITTING -> {
        double room = Math.max((max - min) * PADDING, Math.abs(max) * MIN_MARGIN);
        yield room < Float.MIN_NORMAL ? EMPTY : new AxisRange(min - room, max + room);
      }
      case SHARE -> {
        double room = Math.max((max - min) * PADDING, MIN_MARGIN);
        yield new AxisRange(Math.max(0, min - room), Math.min(1, max + room));
      }
    };
  }

  AxisRange of(List<ChartFrame.Curve> curves, boolean logarithmic) {
    double min = Double.POSITIVE_INFINITY;
    double max = Double.NEGATIVE_INFINITY;
    for (ChartFrame.Curve curve : curves) {
      for (ChartLine line : List.of(curve.main(), curve.faint(), curve.band())) {
        double low = line.min();
        double high = line.max();
        min = low < min ? low : min;
        max = high > max ? high : max;
      }
    }
    if (min > max) {
      return logarithmic ? EMPTY_LOGARITHMIC : EMPTY;
    }
    return logarithmic ? logarithmic(min, max) : linear(min, max);
  }

  private static AxisRange logarithmic(double min, double max) {
    double room = Math.max(Math.pow(max / min, PADDING), 1 + PADDING);
    return new AxisRange(min / room, max * room);
  }
}
