package io.trainyard.desktop.chart;

import io.trainyard.desktop.chart.ItemAxis.Tick;
import io.trainyard.desktop.theme.ActiveTheme;
import io.trainyard.desktop.theme.ThemePalette;
import java.awt.BasicStroke;
import java.awt.geom.Ellipse2D;
import java.util.List;
import java.util.stream.DoubleStream;
import javafx.geometry.Insets;
import javafx.geometry.Point2D;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.annotations.XYPolygonAnnotation;
import org.jfree.chart.fx.ChartCanvas;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.renderer.xy.XYLineAndShapeRenderer;
import org.jfree.chart.ui.Layer;
import org.jfree.data.xy.XYSeries;
import org.jfree.data.xy.XYSeriesCollection;

/**
 * The base of the charts that draw lines or dots over a grid with JFreeChart. It draws again when
 * its size, scene or theme changes. All places are fractions of the width and the height. Use it on
 * the JavaFX thread.
 */
@SuppressWarnings("this-escape") // The listeners draw only after the constructors have returned.
public abstract class ItemPlot extends Region {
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
   * @param dot the diameter of a mark that has one point; other marks are lines
   * @param gridColour the colour of the grid in the theme's palette
   */
  protected ItemPlot(ActiveTheme theme, Insets margins, double dot, String gridColour) {
    this.chartTheme = new ChartTheme(theme);
    this.margins = margins;
    this.gridColour = gridColour;
    this.renderer = new XYLineAndShapeRenderer(true, false);
    renderer.setDefaultShape(new Ellipse2D.Double(-dot / 2, -dot / 2, dot, dot));
    this.plot = new XYPlot(null, xAxis, yAxis, renderer);
    this.chart = ChartTheme.bareChart(plot, margins);
    xAxis.setRange(-PADDING, 1 + PADDING);
    yAxis.setRange(-PADDING, 1 + PADDING);
    renderer.setDrawSeriesLineAsPath(true);
    renderer.setDefaultStroke(new BasicStroke(1.6f, BasicStroke.CAP_ROUND, BasicStroke.JOIN_ROUND));
    renderer.setAutoPopulateSeriesStroke(false);
    renderer.setAutoPopulateSeriesShape(false);
    this.canvas = chartTheme.canvas(chart);
    getChildren().add(canvas);
    theme.theme().addListener((property, before, now) -> redraw());
    sceneProperty().addListener((property, before, now) -> redraw());
  }

  /** The line or dot of an item. */
  public record Mark(List<Point2D> points, Color colour) {
    /** Converts points from the units of two axes. */
    static Mark of(ItemAxis x, ItemAxis y, List<Point2D> values, Color colour) {
      return new Mark(
          values.stream()
              .map(value -> new Point2D(x.position(value.getX()), y.position(value.getY())))
              .toList(),
          colour);
    }
  }

  /** Calls {@link #drawMarks} with the current content. */
  protected abstract void draw();

  protected final void redraw() {
    // Outside a scene, a canvas keeps everything that is ever drawn on it.
    if (getScene() != null) {
      draw();
    }
  }

  @Override
  protected void layoutChildren() {
    if (canvas.getWidth() != getWidth() || canvas.getHeight() != getHeight()) {
      canvas.setWidth(getWidth());
      canvas.setHeight(getHeight());
      redraw();
    }
  }

  protected final ThemePalette palette() {
    return chartTheme.activeTheme().palette();
  }

  protected final ChartCanvas canvas() {
    return canvas;
  }

  /** Draws marks in the current theme; the first one is on top. */
  protected final void drawMarks(List<Tick> xTicks, List<Tick> yTicks, List<Mark> marks) {
    chart.setNotify(false);
    xAxis.setTicks(pixels -> xTicks);
    yAxis.setTicks(pixels -> yTicks);
    xAxis.restyle(chartTheme);
    yAxis.restyle(chartTheme);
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

  /** Fills areas behind the marks. Call it before {@link #drawMarks}. */
  final void fill(List<Mark> areas) {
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

  /** The pixel of a place in the canvas. */
  public Point2D pixel(Point2D place) {
    double width = canvas.getWidth() - margins.getLeft() - margins.getRight();
    double height = canvas.getHeight() - margins.getTop() - margins.getBottom();
    return new Point2D(
        margins.getLeft() + width * (place.getX() + PADDING) / (1 + 2 * PADDING),
        margins.getTop() + height * (1 + PADDING - place.getY()) / (1 + 2 * PADDING));
  }

  /** The vertical place of a pixel, from 0 to 1. */
  public double verticalPlace(double pixel) {
    double top = pixel(new Point2D(0, 1)).getY();
    double bottom = pixel(new Point2D(0, 0)).getY();
    return Math.max(0, Math.min(1, (bottom - pixel) / (bottom - top)));
  }
}
