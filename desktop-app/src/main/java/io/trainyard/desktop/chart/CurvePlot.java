package io.trainyard.desktop.chart;

import io.trainyard.desktop.chart.ChartFrame.Curve;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;
import java.util.List;
import java.util.function.IntFunction;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.chart.plot.CrosshairState;
import org.jfree.chart.plot.PlotRenderingInfo;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.renderer.xy.XYLineAndShapeRenderer;
import org.jfree.chart.ui.RectangleEdge;
import org.jfree.data.xy.XYSeriesCollection;

/**
 * A JFreeChart plot that draws each line of a frame as a single path, interrupted at gaps. It sends
 * no change events; {@link PlotArea} sends one for each frame. Use it on the JavaFX thread.
 */
final class CurvePlot extends XYPlot {
  private static final long serialVersionUID = 1;

  private static final BasicStroke MAIN =
      new BasicStroke(2f, BasicStroke.CAP_BUTT, BasicStroke.JOIN_ROUND);
  private static final BasicStroke FAINT =
      new BasicStroke(1f, BasicStroke.CAP_BUTT, BasicStroke.JOIN_BEVEL);
  private static final int FAINT_ALPHA = 80;
  private static final double DOT = 6;

  private final transient IntFunction<Color> colours;
  private transient List<Curve> curves = List.of();

  /** {@code colours} gives the colour for each index of a series colour. */
  CurvePlot(ValueAxis x, ValueAxis y, IntFunction<Color> colours) {
    // JFreeChart calls render only if there is a dataset, and draws the grid only with a renderer.
    super(new XYSeriesCollection(), x, y, new XYLineAndShapeRenderer());
    this.colours = colours;
  }

  void setCurves(List<Curve> next) {
    curves = next;
  }

  /** Draws all faint lines first, so that they cover no main line. */
  @Override
  public boolean render(
      Graphics2D g2,
      Rectangle2D area,
      int index,
      PlotRenderingInfo info,
      CrosshairState crosshair) {
    for (Curve curve : curves) {
      Color colour = colours.apply(curve.series().colour());
      Color faint = new Color(colour.getRed(), colour.getGreen(), colour.getBlue(), FAINT_ALPHA);
      drawLine(g2, area, curve.faint(), faint, FAINT);
    }
    for (Curve curve : curves) {
      drawLine(g2, area, curve.main(), colours.apply(curve.series().colour()), MAIN);
      if (curve.dots() || curve.main().size() == 1) {
        drawDots(g2, area, curve.main());
      }
    }
    return true;
  }

  private void drawLine(
      Graphics2D g2, Rectangle2D area, ChartLine line, Color colour, BasicStroke stroke) {
    if (line.size() == 0) {
      return;
    }
    Path2D.Double path = new Path2D.Double(Path2D.WIND_NON_ZERO, line.size() + 1);
    boolean drawing = false;
    for (int i = 0; i < line.size(); i++) {
      if (Double.isNaN(line.y()[i])) {
        drawing = false;
      } else if (drawing) {
        path.lineTo(x(line, i, area), y(line, i, area));
      } else {
        path.moveTo(x(line, i, area), y(line, i, area));
        drawing = true;
      }
    }
    g2.setPaint(colour);
    g2.setStroke(stroke);
    g2.draw(path);
  }

  private void drawDots(Graphics2D g2, Rectangle2D area, ChartLine line) {
    for (int i = 0; i < line.size(); i++) {
      if (!Double.isNaN(line.y()[i])) {
        g2.fill(
            new Ellipse2D.Double(x(line, i, area) - DOT / 2, y(line, i, area) - DOT / 2, DOT, DOT));
      }
    }
  }

  private double x(ChartLine line, int i, Rectangle2D area) {
    return getDomainAxis().valueToJava2D(line.x()[i], area, RectangleEdge.BOTTOM);
  }

  private double y(ChartLine line, int i, Rectangle2D area) {
    return getRangeAxis().valueToJava2D(line.y()[i], area, RectangleEdge.LEFT);
  }
}
