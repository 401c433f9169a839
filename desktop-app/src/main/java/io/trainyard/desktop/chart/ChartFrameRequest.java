package io.trainyard.desktop.chart;

import io.trainyard.desktop.chart.PointSeries.Axis;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the next frame of a chart shows. Immutable.
 *
 * @param smoothing its strength, from 0 (no smoothing) to below 1
 * @param zoom the visible range; null shows everything
 * @param expectedEnd where the horizontal axis will end, such as the last iteration of a run; NaN
 *     if unknown
 * @param columns width of the plot in pixels
 * @param spanned series of other charts that the horizontal axis spans, too
 */
public record ChartFrameRequest(
    Axis axis,
    double smoothing,
    boolean logarithmic,
    @Nullable AxisRange zoom,
    double expectedEnd,
    int columns,
    List<ChartSeries> spanned) {
  public static final double MAX_SMOOTHING = 0.999;

  public ChartFrameRequest {
    smoothing = Math.min(Math.max(smoothing, 0), MAX_SMOOTHING);
    columns = Math.max(columns, 1);
    spanned = List.copyOf(spanned);
  }
}
