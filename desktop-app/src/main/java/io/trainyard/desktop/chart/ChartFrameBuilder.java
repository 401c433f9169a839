package io.trainyard.desktop.chart;

import io.trainyard.desktop.chart.ChartFrame.Curve;
import io.trainyard.desktop.chart.PointSeries.Axis;
import io.trainyard.desktop.chart.PointSeries.Drawing;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Computes frames from series, on a background thread. Stateless. */
record ChartFrameBuilder(ValueAxisRange scale) {
  private static final int MAX_DOTTED_POINTS = 40;
  private static final int SPARSE_PIXELS = 25;

  /** More faint lines are only noise, until the user zooms in to see the logged values. */
  private static final int MAX_FAINT_LINES = 10;

  private static final AxisRange EMPTY_RANGE = new AxisRange(0, 1);

  ChartFrame build(List<ChartSeries> allSeries, ChartFrameRequest request) {
    AxisRange whole = fullRange(allSeries, request);
    AxisRange x = request.zoom() == null ? whole : request.zoom().within(whole);
    boolean zoomed = request.zoom() != null;
    List<Curve> curves = new ArrayList<>();
    for (ChartSeries series : allSeries) {
      curves.add(curve(series, request, x, zoomed || allSeries.size() <= MAX_FAINT_LINES));
    }
    boolean logarithmic = request.logarithmic();
    boolean fits = zoomed && scale == ValueAxisRange.FROM_ZERO;
    AxisRange y = (fits ? ValueAxisRange.FITTING : scale).of(curves, logarithmic);
    return new ChartFrame(curves, request.axis(), logarithmic, whole, x, y);
  }

  private static Curve curve(
      ChartSeries series, ChartFrameRequest request, AxisRange x, boolean faint) {
    boolean smooth = series.smoothed() && request.smoothing() > 0;
    Drawing drawing =
        new Drawing(
            request.axis(),
            series.originMillis(),
            request.smoothing(),
            request.logarithmic(),
            x,
            request.columns());
    CurveData points = series.points();
    ChartLine raw = points.raw(drawing);
    ChartLine band = points.band(drawing);
    if (smooth) {
      ChartLine behind = faint ? raw : ChartLine.EMPTY;
      return new Curve(series, points.smoothed(drawing), behind, band, isSparse(raw, drawing));
    }
    boolean few = raw.size() <= MAX_DOTTED_POINTS;
    boolean dots = (series.smoothed() || !faint) ? isSparse(raw, drawing) : few;
    return new Curve(series, raw, ChartLine.EMPTY, band, dots);
  }

  /** A sparse line gets dots, which show that nothing was measured between them. */
  private static boolean isSparse(ChartLine line, Drawing drawing) {
    int gaps = line.size() - 1;
    double range = drawing.range().to() - drawing.range().from();
    return gaps > 0
        && (line.x()[gaps] - line.x()[0]) / range * drawing.columns() >= gaps * SPARSE_PIXELS;
  }

  private static AxisRange fullRange(List<ChartSeries> allSeries, ChartFrameRequest request) {
    Axis axis = request.axis();
    double from = axis == Axis.METRIC ? Double.POSITIVE_INFINITY : 0;
    double to = Double.isFinite(request.expectedEnd()) ? request.expectedEnd() : -from;
    boolean any = false;
    for (ChartSeries series :
        Stream.concat(allSeries.stream(), request.spanned().stream()).toList()) {
      AxisRange extent = series.points().extent(axis, series.originMillis());
      if (extent != null) {
        any = true;
        from = Math.min(from, extent.from());
        to = Math.max(to, extent.to());
      }
    }
    if (any && from == to && axis == Axis.METRIC) {
      return ValueAxisRange.FITTING.linear(from, to);
    }
    return any && to > from ? new AxisRange(from, to) : EMPTY_RANGE;
  }
}
