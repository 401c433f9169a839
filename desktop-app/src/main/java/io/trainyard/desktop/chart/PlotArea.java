package io.trainyard.desktop.chart;

import io.trainyard.desktop.chart.PointSeries.Axis;
import java.text.NumberFormat;
import java.util.Locale;
import javafx.geometry.Insets;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.axis.TickUnitSource;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.chart.fx.ChartCanvas;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.ui.RectangleInsets;

/**
 * The axes, the grid and the curves of a chart, drawn by JFreeChart. The margins are fixed, so that
 * charts above each other line up. Use it on the JavaFX thread.
 */
final class PlotArea {
  static final double LEFT = 60;
  static final double TOP = 8;

  /** Half of a label such as 100,000, which may stand at the end of the axis. */
  static final double RIGHT = 22;

  private static final double BOTTOM = 36;
  static final Insets MARGINS = new Insets(TOP, RIGHT, BOTTOM, LEFT);

  /** Room for whole dots at the ends of curves; JFreeChart draws nothing beyond its axes. */
  private static final double DOT_ROOM = 4;

  private static final TickUnitSource WHOLE = NumberAxis.createIntegerTickUnits();
  private static final TickUnitSource ANY = NumberAxis.createStandardTickUnits();

  private final ChartFrameDataset dataset = new ChartFrameDataset();
  private final ChartTheme chartTheme;
  private final NumberAxis xAxis = new NumberAxis();
  private final NumberAxis linearAxis = new NumberAxis();
  private final LogTicksAxis logAxis;

  private final XYPlot plot;
  private final JFreeChart chart;
  private final ChartCanvas canvas;
  private final Locale locale;
  private double end = 1;

  PlotArea(ChartTheme chartTheme, Locale locale) {
    this.chartTheme = chartTheme;
    this.locale = locale;
    this.logAxis = new LogTicksAxis(locale);

    this.plot = new XYPlot(dataset, xAxis, linearAxis, new CurveRenderer(chartTheme::series));
    this.chart = ChartTheme.bareChart(plot, MARGINS);
    build();
    this.canvas = chartTheme.canvas(chart);
    restyle();
  }

  private void build() {
    plot.setDomainGridlinesVisible(false);
    NumberFormat numbers = NumberFormat.getNumberInstance(locale);
    xAxis.setNumberFormatOverride(numbers);
    showShares(false);
    // Large insets lead to fewer labels.
    xAxis.setTickLabelInsets(new RectangleInsets(4, 18, 2, 18));
    linearAxis.setTickLabelInsets(new RectangleInsets(11, 4, 11, 8));
    logAxis.setTickLabelInsets(new RectangleInsets(2, 4, 2, 8));
    for (ValueAxis axis : new ValueAxis[] {xAxis, linearAxis, logAxis}) {
      axis.setAutoRange(false);
      axis.setAxisLineVisible(false);
      axis.setTickMarksVisible(false);
      axis.setMinorTickMarksVisible(false);
    }
  }

  /** Whether the vertical axis has fractions of 1, which it labels in percent. */
  void showShares(boolean shares) {
    linearAxis.setStandardTickUnits(new LocalTickUnits(locale, shares));
  }

  ChartCanvas canvas() {
    return canvas;
  }

  /** Applies the colours of the current theme. */
  void restyle() {
    chart.setNotify(false);

    plot.setRangeGridlinePaint(chartTheme.colour("line-soft"));
    for (ValueAxis axis : new ValueAxis[] {xAxis, linearAxis, logAxis}) {
      axis.setTickLabelPaint(chartTheme.colour("muted"));
      axis.setTickLabelFont(chartTheme.tickFont());
    }
    chart.setNotify(true);
  }

  /** Draws a frame; JFreeChart gets one change event for it. */
  void show(ChartFrame frame) {
    chart.setNotify(false);
    dataset.setCurves(frame.curves());
    xAxis.setStandardTickUnits(frame.axis() == Axis.ITERATION ? WHOLE : ANY);
    end = frame.x().to();
    xAxis.setRange(frame.x().from(), end + frame.x().width() * DOT_ROOM / width());
    ValueAxis yAxis = frame.logarithmic() ? logAxis : linearAxis;
    double room = frame.logarithmic() ? 0 : frame.y().width() * DOT_ROOM / height();
    yAxis.setRange(frame.y().from() - room, frame.y().to() + room);
    if (!yAxis.equals(plot.getRangeAxis())) {
      plot.setRangeAxis(yAxis);
    }
    // An empty chart is hidden, but JavaFX carries out the drawing of a hidden canvas, too.
    chart.setNotify(!frame.isEmpty());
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
    double share = Math.min(1, Math.max(0, (pixel - LEFT) / width()));
    return Math.min(end, shown().from() + share * shown().width());
  }

  private AxisRange shown() {
    return new AxisRange(xAxis.getLowerBound(), xAxis.getUpperBound());
  }
}
