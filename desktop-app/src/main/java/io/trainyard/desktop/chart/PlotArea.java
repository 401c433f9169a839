package io.trainyard.desktop.chart;

import io.trainyard.contract.internal.chart.RoundTicks;
import io.trainyard.desktop.chart.ItemAxis.Tick;
import io.trainyard.desktop.chart.PointSeries.Axis;
import java.util.List;
import java.util.Locale;
import javafx.geometry.Insets;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.fx.ChartCanvas;
import org.jspecify.annotations.Nullable;

/**
 * The axes, the grid and the curves of a chart, drawn by JFreeChart. The margins are fixed, so that
 * charts above each other line up. Use it on the JavaFX thread.
 */
final class PlotArea {
  static final double LEFT = 60;
  static final double TOP = 8;

  /** The margin fits half of a label such as 100,000, which may stand at the end of the axis. */
  static final double RIGHT = 22;

  private static final double BOTTOM = 36;
  static final Insets MARGINS = new Insets(TOP, RIGHT, BOTTOM, LEFT);

  /** Room for whole dots at the ends of curves; JFreeChart draws nothing beyond its axes. */
  private static final double DOT_ROOM = 4;

  // The least distances between ticks, in pixels.
  private static final double X_TICK_DISTANCE = 70;
  private static final double Y_TICK_DISTANCE = 36;
  private static final double LOG_TICK_DISTANCE = 18;

  private final ChartTheme chartTheme;
  private final GivenTicksAxis xAxis = new GivenTicksAxis();
  private final GivenTicksAxis yAxis = new GivenTicksAxis();

  private final CurvePlot plot;
  private final JFreeChart chart;
  private final ChartCanvas canvas;
  private final Locale locale;
  private @Nullable ChartFrame currentFrame;
  private boolean percent;

  PlotArea(ChartTheme chartTheme, Locale locale) {
    this.chartTheme = chartTheme;
    this.locale = locale;

    this.plot = new CurvePlot(xAxis, yAxis, chartTheme::series);
    this.chart = ChartTheme.bareChart(plot, MARGINS);
    plot.setDomainGridlinesVisible(false);
    this.canvas = chartTheme.canvas(chart);
    restyle();
  }

  /** Sets whether the vertical axis has fractions of 1, which it labels in percent. */
  void showPercent(boolean wanted) {
    percent = wanted;
  }

  /** The last frame drawn; null before the first. */
  @Nullable ChartFrame frame() {
    return currentFrame;
  }

  ChartCanvas canvas() {
    return canvas;
  }

  /** Applies the colours of the current theme. */
  void restyle() {
    chart.setNotify(false);

    plot.setRangeGridlinePaint(chartTheme.colour("line-soft"));
    xAxis.restyle(chartTheme);
    yAxis.restyle(chartTheme);
    chart.setNotify(true);
  }

  void highlight(int colour) {
    plot.highlight(colour);
    chart.fireChartChanged();
  }

  /** Draws a frame; JFreeChart gets one change event for it. */
  void show(ChartFrame frame) {
    chart.setNotify(false);
    currentFrame = frame;
    plot.setCurves(frame.curves());
    double minStep = frame.axis() == Axis.ITERATION ? 1 : 0;
    xAxis.setTicks(pixels -> linearTicks(xAxis, pixels / X_TICK_DISTANCE, minStep, false));
    xAxis.setRange(frame.x().from(), frame.x().to() + frame.x().width() * DOT_ROOM / width());
    yAxis.setLogarithmic(frame.logarithmic());
    yAxis.setTicks(pixels ->
        frame.logarithmic()
            ? logarithmicTicks(frame.y(), pixels)
            : linearTicks(yAxis, pixels / Y_TICK_DISTANCE, 0, percent));
    double room = frame.logarithmic() ? 0 : frame.y().width() * DOT_ROOM / height();
    yAxis.setRange(frame.y().from() - room, frame.y().to() + room);
    // An empty chart is hidden, but JavaFX carries out the drawing of a hidden canvas, too.
    chart.setNotify(!frame.isEmpty());
  }

  private List<Tick> linearTicks(
      GivenTicksAxis axis, double intervals, double minStep, boolean inPercent) {
    double from = axis.getLowerBound();
    double to = axis.getUpperBound();
    double step = Math.max(minStep, tickStep(from, to, intervals));
    return RoundTicks.multiples(from, to, step).stream()
        .map(value -> new Tick(value, TickLabel.ofMultiple(value, step, inPercent, locale)))
        .toList();
  }

  /** A single label does not tell the scale. The next smaller round step always gives two. */
  static double tickStep(double from, double to, double intervals) {
    double step = RoundTicks.step((to - from) / Math.max(2, intervals));
    return RoundTicks.multiples(from, to, step).size() < 2 ? RoundTicks.step(step / 2.6) : step;
  }

  private List<Tick> logarithmicTicks(AxisRange range, double pixels) {
    return RoundTicks.logarithmic(range.from(), range.to(), (int) (pixels / LOG_TICK_DISTANCE))
        .stream()
        .map(value -> new Tick(value, TickLabel.of(value, locale)))
        .toList();
  }

  /** Returns false if the size is unchanged. */
  boolean resize(double width, double height) {
    if (canvas.getWidth() == width && canvas.getHeight() == height) {
      return false;
    }
    canvas.setWidth(width);
    canvas.setHeight(height);
    return true;
  }

  /** The width of the plot without margins. */
  double width() {
    return Math.max(1, canvas.getWidth() - LEFT - RIGHT);
  }

  double height() {
    return Math.max(1, canvas.getHeight() - TOP - MARGINS.getBottom());
  }

  /** The x coordinate of a value of the horizontal axis. */
  double pixelAt(double value) {
    AxisRange shown = shown();
    return LEFT + (value - shown.from()) / shown.width() * width();
  }

  /** The value of the horizontal axis at an x coordinate, limited to the visible range. */
  double valueAt(double pixel) {
    double fraction = Math.min(1, Math.max(0, (pixel - LEFT) / width()));
    double end = currentFrame == null ? 1 : currentFrame.x().to();
    return Math.min(end, shown().from() + fraction * shown().width());
  }

  /** The value of the vertical axis at a y coordinate, also beyond the plot. */
  double heightAt(double pixel) {
    double fraction = 1 - (pixel - TOP) / height();
    double from = yAxis.getLowerBound();
    double to = yAxis.getUpperBound();
    return currentFrame != null && currentFrame.logarithmic()
        ? from * Math.pow(to / from, fraction)
        : from + fraction * (to - from);
  }

  private AxisRange shown() {
    return new AxisRange(xAxis.getLowerBound(), xAxis.getUpperBound());
  }
}
