package io.trainyard.desktop.chart;

import io.trainyard.desktop.chart.PointSeries.Axis;
import io.trainyard.desktop.chart.PointSeries.Drawing;
import org.jspecify.annotations.Nullable;

/** The values that a chart draws as one curve. Thread-safe. */
public interface CurveData {
  /** Changes whenever the values do. */
  default long version() {
    return 0;
  }

  /** The range of the points on the axis; null without points. */
  @Nullable AxisRange extent(Axis axis, long originMillis);

  /** The value of the point nearest to a place within the extent. */
  double valueAt(Axis axis, long originMillis, double x);

  /** The points, reduced to the width of the view. */
  ChartLine raw(Drawing drawing);

  /** The smoothed points, reduced to the width of the view. */
  ChartLine smoothed(Drawing drawing);

  /** The outline of an area around the curve, as a closed line. */
  default ChartLine band(Drawing drawing) {
    return ChartLine.EMPTY;
  }
}
