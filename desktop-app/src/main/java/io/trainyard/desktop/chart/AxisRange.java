package io.trainyard.desktop.chart;

/**
 * A range of an axis, in the units of the axis.
 *
 * @param to not below {@code from}
 */
public record AxisRange(double from, double to) {
  public AxisRange {
    if (!(from <= to)) {
      throw new IllegalArgumentException("Invalid range from " + from + " to " + to);
    }
  }

  public double width() {
    return to - from;
  }

  /** Moves and shortens this range until it lies within the other one. */
  public AxisRange within(AxisRange whole) {
    double width = Math.min(width(), whole.width());
    double start = Math.min(Math.max(from, whole.from), whole.to - width);
    return new AxisRange(start, start + width);
  }

  /**
   * Zooms around a fixed value.
   *
   * @param factor below 1 zooms in
   */
  public AxisRange zoomed(double around, double factor) {
    return new AxisRange(around - (around - from) * factor, around + (to - around) * factor);
  }

  /** Moves the range by a fraction of its width; negative values move it to the left. */
  public AxisRange moved(double fraction) {
    return new AxisRange(from + fraction * width(), to + fraction * width());
  }
}
