package io.trainyard.desktop.chart;

import io.trainyard.desktop.chart.PointSeries.Axis;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Everything that a chart draws at one time. Immutable.
 *
 * @param fullRange the range of all data on the horizontal axis
 * @param x the visible part of it
 * @param y the visible range of the vertical axis
 */
public record ChartFrame(
    List<Curve> curves,
    Axis axis,
    boolean logarithmic,
    AxisRange fullRange,
    AxisRange x,
    AxisRange y) {
  public ChartFrame {
    curves = List.copyOf(curves);
  }

  /**
   * One curve.
   *
   * @param faint its raw points, drawn behind the smoothed ones; empty without smoothing
   * @param band the outline of an area behind it; empty for none
   * @param dots whether to mark each point
   */
  public record Curve(
      ChartSeries series, ChartLine main, ChartLine faint, ChartLine band, boolean dots) {}

  ChartFrame withY(@Nullable AxisRange zoomed) {
    return zoomed == null ? this : new ChartFrame(curves, axis, logarithmic, fullRange, x, zoomed);
  }

  public boolean isEmpty() {
    return curves.stream().allMatch(curve -> curve.main().size() == 0);
  }
}
