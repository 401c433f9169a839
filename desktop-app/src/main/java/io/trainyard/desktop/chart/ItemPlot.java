package io.trainyard.desktop.chart;

import io.trainyard.desktop.chart.ItemAxis.Tick;
import java.awt.BasicStroke;
import java.awt.geom.Ellipse2D;
import java.util.List;
import java.util.stream.DoubleStream;
import javafx.geometry.Insets;
import javafx.geometry.Point2D;
import javafx.scene.paint.Color;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.annotations.XYPolygonAnnotation;
import org.jfree.chart.fx.ChartCanvas;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.renderer.xy.XYLineAndShapeRenderer;
import org.jfree.chart.ui.Layer;
import org.jfree.chart.ui.RectangleInsets;
import org.jfree.data.xy.XYSeries;
import org.jfree.data.xy.XYSeriesCollection;

/**
 * Lines or dots over a grid, drawn by JFreeChart. All places are fractions of the width and the
 * height. Use it on the JavaFX thread.
 */
public final class ItemPlot {
  /** Room for dots at the ends of the axes. */
  private static final double PADDING = 0.025;

  public static final double DOT = 9;

  private final ChartTheme chartTheme;
  private final Insets margins;
  private final String gridColour;
  private final GivenTicksAxis xAxis = new GivenTicksAxis();
  private final GivenTicksAxis yAxis = new GivenTicksAxis();
  private final XYLineAndShapeRenderer renderer;
  private final XYPlot plot;
  private final JFreeChart chart;
  private final ChartCanvas canvas;

  /**
   * Creates an empty plot.
   *
   * @param dot the diameter of a mark that has one point; other marks are lines
   * @param gridColour the colour of the grid in the theme's palette
   */
  public ItemPlot(ChartTheme chartTheme, Insets margins, double dot, String gridColour) {
    this.chartTheme = chartTheme;
    this.margins = margins;
    this.gridColour = gridColour;
    this.renderer = new XYLineAndShapeRenderer(true, false);
    renderer.setDefaultShape(new Ellipse2D.Double(-dot / 2, -dot / 2, dot, dot));
    this.plot = new XYPlot(null, xAxis, yAxis, renderer);
    this.chart = ChartTheme.bareChart(plot, margins);
    build();
    this.canvas = chartTheme.canvas(chart);
  }

  /** The line or dot of an item. */
  public record Mark(List<Point2D> points, Color colour) {}

  private void build() {

    for (GivenTicksAxis axis : List.of(xAxis, yAxis)) {
      axis.setRange(-PADDING, 1 + PADDING);
      axis.setAxisLineVisible(false);
      axis.setTickMarksVisible(false);
      axis.setTickLabelInsets(new RectangleInsets(5, 4, 2, 8));
    }
    renderer.setDrawSeriesLineAsPath(true);
    renderer.setDefaultStroke(new BasicStroke(1.6f, BasicStroke.CAP_ROUND, BasicStroke.JOIN_ROUND));

    renderer.setAutoPopulateSeriesStroke(false);
    renderer.setAutoPopulateSeriesShape(false);
  }

  public ChartCanvas canvas() {
    return canvas;
  }

  /** Draws marks in the current theme; the first one is on top. */
  public void show(List<Tick> xTicks, List<Tick> yTicks, List<Mark> marks) {
    chart.setNotify(false);
    xAxis.setTicks(xTicks);
    yAxis.setTicks(yTicks);
    for (GivenTicksAxis axis : List.of(xAxis, yAxis)) {
      axis.setTickLabelPaint(chartTheme.colour("muted"));
      axis.setTickLabelFont(chartTheme.tickFont());
    }
    plot.setDomainGridlinePaint(chartTheme.colour(gridColour));
    plot.setRangeGridlinePaint(chartTheme.colour(gridColour));
    XYSeriesCollection all = new XYSeriesCollection();
    for (int i = 0; i < marks.size(); i++) {
      XYSeries series = new XYSeries(i, false, true);
      marks.get(i).points().forEach(point -> series.add(point.getX(), point.getY(), false));
      all.addSeries(series);
      renderer.setSeriesShapesVisible(i, series.getItemCount() == 1);
      renderer.setSeriesPaint(i, ChartTheme.awt(marks.get(i).colour()), false);
    }
    plot.setDataset(all);
    chart.setNotify(true);
  }

  /** Fills areas behind the marks. Call it before {@link #show}. */
  public void fill(List<Mark> areas) {
    chart.setNotify(false);
    renderer.removeAnnotations();
    for (Mark area : areas) {
      double[] outline =
          area.points().stream()
              .flatMapToDouble(point -> DoubleStream.of(point.getX(), point.getY()))
              .toArray();
      renderer.addAnnotation(
          new XYPolygonAnnotation(outline, null, null, ChartTheme.awt(area.colour())),
          Layer.BACKGROUND);
    }
  }

  public void resize(double width, double height) {
    canvas.setWidth(width);
    canvas.setHeight(height);
  }

  /** The pixel of a place in the canvas. */
  public Point2D pixel(Point2D place) {
    double width = canvas.getWidth() - margins.getLeft() - margins.getRight();
    double height = canvas.getHeight() - margins.getTop() - margins.getBottom();
    return new Point2D(
        margins.getLeft() + width * (place.getX() + PADDING) / (1 + 2 * PADDING),
        margins.getTop() + height * (1 + PADDING - place.getY()) / (1 + 2 * PADDING));
  }

  /** The vertical place of a pixel, from 0 to 1. */
  public double height(double pixel) {
    double top = pixel(new Point2D(0, 1)).getY();
    double bottom = pixel(new Point2D(0, 0)).getY();
    return Math.max(0, Math.min(1, (bottom - pixel) / (bottom - top)));
  }
}
