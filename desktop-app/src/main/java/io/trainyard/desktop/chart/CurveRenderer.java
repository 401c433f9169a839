package io.trainyard.desktop.chart;

import io.trainyard.desktop.chart.ChartFrameDataset.Stroke;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;
import java.util.function.IntFunction;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.chart.plot.CrosshairState;
import org.jfree.chart.plot.PlotRenderingInfo;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.renderer.xy.AbstractXYItemRenderer;
import org.jfree.chart.renderer.xy.XYItemRendererState;
import org.jfree.data.xy.XYDataset;

/** Draws each line as a single path, interrupted at gaps. Use it on the JavaFX thread. */
final class CurveRenderer extends AbstractXYItemRenderer {
  private static final long serialVersionUID = 1;

  private static final BasicStroke MAIN =
      new BasicStroke(2f, BasicStroke.CAP_BUTT, BasicStroke.JOIN_ROUND);
  private static final BasicStroke FAINT =
      new BasicStroke(1f, BasicStroke.CAP_BUTT, BasicStroke.JOIN_BEVEL);
  private static final int FAINT_ALPHA = 80;
  private static final double DOT = 6;

  private final transient IntFunction<Color> colours;

  /**
   * @param colours the colour for each index of a series colour
   */
  CurveRenderer(IntFunction<Color> colours) {
    this.colours = colours;
    setDefaultCreateEntities(false);
  }

  @Override
  public XYItemRendererState initialise(
      Graphics2D g2, Rectangle2D area, XYPlot plot, XYDataset dataset, PlotRenderingInfo info) {
    XYItemRendererState state = super.initialise(g2, area, plot, dataset, info);
    // Each line deliberately reaches one point beyond the visible range.
    state.setProcessVisibleItemsOnly(false);
    return state;
  }

  @Override
  public void drawItem(
      Graphics2D g2,
      XYItemRendererState state,
      Rectangle2D area,
      PlotRenderingInfo info,
      XYPlot plot,
      ValueAxis domain,
      ValueAxis range,
      XYDataset dataset,
      int series,
      int item,
      CrosshairState crosshair,
      int pass) {
    if (item != 0 || !(dataset instanceof ChartFrameDataset frame)) {
      return;
    }
    Stroke stroke = frame.stroke(series);
    PixelPath pixelPath = new PixelPath(stroke.line(), area, plot, domain, range);
    Color colour = colours.apply(stroke.curve().series().colour());
    g2.setPaint(
        stroke.faint()
            ? new Color(colour.getRed(), colour.getGreen(), colour.getBlue(), FAINT_ALPHA)
            : colour);
    g2.setStroke(stroke.faint() ? FAINT : MAIN);
    g2.draw(pixelPath.path());
    if (!stroke.faint() && (stroke.curve().dots() || stroke.line().size() == 1)) {
      pixelPath.dots(g2);
    }
  }

  /** Converts the points of a line to pixels. */
  private record PixelPath(
      ChartLine line, Rectangle2D area, XYPlot plot, ValueAxis domain, ValueAxis range) {
    Path2D path() {
      Path2D.Double path = new Path2D.Double(Path2D.WIND_NON_ZERO, line.size() + 1);
      boolean drawing = false;
      for (int i = 0; i < line.size(); i++) {
        if (Double.isNaN(line.y()[i])) {
          drawing = false;
        } else if (drawing) {
          path.lineTo(x(i), y(i));
        } else {
          path.moveTo(x(i), y(i));
          drawing = true;
        }
      }
      return path;
    }

    void dots(Graphics2D g2) {
      for (int i = 0; i < line.size(); i++) {
        if (!Double.isNaN(line.y()[i])) {
          g2.fill(new Ellipse2D.Double(x(i) - DOT / 2, y(i) - DOT / 2, DOT, DOT));
        }
      }
    }

    private double x(int i) {
      return domain.valueToJava2D(line.x()[i], area, plot.getDomainAxisEdge());
    }

    private double y(int i) {
      return range.valueToJava2D(line.y()[i], area, plot.getRangeAxisEdge());
    }
  }
}
