package io.trainyard.desktop.chart;

import io.trainyard.desktop.chart.ChartFrame.Curve;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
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
  private static final BasicStroke THIN =
      new BasicStroke(1.25f, BasicStroke.CAP_BUTT, BasicStroke.JOIN_BEVEL);
  private static final int MAX_THICK_LINES = 6;
  private static final int FAINT_ALPHA = 80;
  private static final int BAND_ALPHA = 45;
  private static final double DOT = 6;

  private final transient IntFunction<Color> colours;
  private transient List<Curve> curves = List.of();
  private int highlighted = -1;

  /** {@code colours} gives the colour for each index of a series colour. */
  CurvePlot(ValueAxis x, ValueAxis y, IntFunction<Color> colours) {
    // JFreeChart calls render only if there is a dataset, and draws the grid only with a renderer.
    super(new XYSeriesCollection(), x, y, new XYLineAndShapeRenderer());
    this.colours = colours;
  }

  void setCurves(List<Curve> next) {
    curves = next;
  }

  /** Fades all curves but those of this colour; -1 fades none. */
  void highlight(int colour) {
    highlighted = colour;
  }

  /** Draws all faint lines first, so that they cover no main line. */
  @Override
  public boolean render(
      Graphics2D g2,
      Rectangle2D area,
      int index,
      PlotRenderingInfo info,
      CrosshairState crosshair) {
    boolean many = curves.size() > MAX_THICK_LINES;
    List<Curve> chosen = curves.stream().filter(it -> it.series().colour() == highlighted).toList();
    List<Curve> front = highlighted < 0 ? curves : chosen;
    if (highlighted >= 0) {
      curves.forEach(curve -> drawLine(g2, area, curve.main(), colour(curve, BAND_ALPHA), THIN));
    }
    for (Curve curve : front) {
      if (curve.band().size() > 0) {
        g2.setPaint(colour(curve, BAND_ALPHA));
        g2.fill(path(area, curve.band(), /* gaps= */ false));
      }
      drawLine(g2, area, curve.faint(), colour(curve, many ? BAND_ALPHA : FAINT_ALPHA), FAINT);
    }
    for (Curve curve : front) {
      boolean thin = many && highlighted < 0;
      drawLine(g2, area, curve.main(), colours.apply(curve.series().colour()), thin ? THIN : MAIN);
      if (curve.dots() || curve.main().size() == 1) {
        drawDots(g2, area, curve.main(), thin ? DOT / 1.5 : DOT);
      }
    }
    return true;
  }

  private Color colour(Curve curve, int alpha) {
    Color colour = colours.apply(curve.series().colour());
    return new Color(colour.getRed(), colour.getGreen(), colour.getBlue(), alpha);
  }

  private void drawLine(
      Graphics2D g2, Rectangle2D area, ChartLine line, Color colour, BasicStroke stroke) {
    if (line.size() > 0) {
      g2.setPaint(colour);
      g2.setStroke(stroke);
      // A thick line would be too thin where it is steep.
      Optional<Path2D> dense =
          stroke.equals(MAIN) ? Optional.empty() : envelope(area, line, stroke);
      dense.ifPresentOrElse(g2::fill, () -> g2.draw(path(area, line, /* gaps= */ true)));
    }
  }

  private Optional<Path2D> envelope(Rectangle2D area, ChartLine line, BasicStroke stroke) {
    double[] xs = new double[line.size()];
    double[] ys = new double[line.size()];
    Arrays.setAll(xs, i -> x(line, i, area));
    Arrays.setAll(ys, i -> Double.isNaN(line.y()[i]) ? Double.NaN : y(line, i, area));
    return LineEnvelope.of(xs, ys, stroke.getLineWidth());
  }

  private Path2D path(Rectangle2D area, ChartLine line, boolean gaps) {
    Path2D.Double path = new Path2D.Double(Path2D.WIND_NON_ZERO, line.size() + 1);
    boolean drawing = false;
    for (int i = 0; i < line.size(); i++) {
      if (Double.isNaN(line.y()[i])) {
        drawing &= !gaps;
      } else if (drawing) {
        path.lineTo(x(line, i, area), y(line, i, area));
      } else {
        path.moveTo(x(line, i, area), y(line, i, area));
        drawing = true;
      }
    }
    return path;
  }

  private void drawDots(Graphics2D g2, Rectangle2D area, ChartLine line, double size) {
    for (int i = 0; i < line.size(); i++) {
      if (!Double.isNaN(line.y()[i])) {
        g2.fill(
            new Ellipse2D.Double(
                x(line, i, area) - size / 2, y(line, i, area) - size / 2, size, size));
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
