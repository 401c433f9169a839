package io.trainyard.desktop.chart;

import io.trainyard.desktop.theme.ActiveTheme;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import java.awt.FontFormatException;
import java.awt.GraphicsEnvironment;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import javafx.geometry.Insets;
import javafx.scene.text.FontSmoothingType;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.axis.AxisSpace;
import org.jfree.chart.fx.ChartCanvas;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.ui.RectangleInsets;

/** The colours and the font of the current theme for JFreeChart. Use it on the JavaFX thread. */
record ChartTheme(ActiveTheme activeTheme) {
  private static final String FONT = "/io/trainyard/desktop/theme/fonts/Inter-Regular.ttf";
  private static final int TICK_SIZE = 11;
  private static final Font TICK_FONT = font();
  private static final Color NO_COLOUR = new Color(0, 0, 0, 0);

  Color colour(String name) {
    return awt(activeTheme.palette().colour(name));
  }

  Color series(int index) {
    return awt(activeTheme.palette().series(index));
  }

  Font tickFont() {
    return TICK_FONT;
  }

  /** A canvas that draws a chart and leaves the mouse to us. */
  ChartCanvas canvas(JFreeChart chart) {
    ChartCanvas canvas = new ChartCanvas(chart);
    canvas.setDomainZoomable(false);
    canvas.setRangeZoomable(false);
    canvas.setTooltipEnabled(false);
    canvas.setMouseTransparent(true);
    // JFreeChart asks for LCD text, which Windows without a graphics card omits on a clear ground.
    canvas.getGraphicsContext2D().setFontSmoothingType(FontSmoothingType.GRAY);
    // The canvas restores its initial font after each drawing, but JFreeChart's bridge sets a font
    // only when it changes. With the same font from the start both agree.
    canvas
        .getGraphicsContext2D()
        .setFont(javafx.scene.text.Font.font(TICK_FONT.getFamily(), TICK_SIZE));
    // The same applies to colours: labels would be black after a last curve in their colour. A
    // ground in a colour that nothing else has makes the bridge set each colour again.
    chart.setBackgroundPaint(NO_COLOUR);
    // After an empty chart the bridge does not set that colour again, and the ground would be
    // black.
    canvas.getGraphicsContext2D().setFill(javafx.scene.paint.Color.TRANSPARENT);
    return canvas;
  }

  static Color awt(javafx.scene.paint.Color colour) {
    return new Color(
        (float) colour.getRed(),
        (float) colour.getGreen(),
        (float) colour.getBlue(),
        (float) colour.getOpacity());
  }

  /** JFreeChart measures text with AWT and JavaFX draws it, so both need the font. */
  private static Font font() {
    try (InputStream file =
        Objects.requireNonNull(ChartTheme.class.getResourceAsStream(FONT), FONT)) {
      Font font = Font.createFont(Font.TRUETYPE_FONT, file);
      GraphicsEnvironment.getLocalGraphicsEnvironment().registerFont(font);
      return font.deriveFont((float) TICK_SIZE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (FontFormatException e) {
      throw new IllegalStateException("The bundled font is invalid.", e);
    }
  }

  /** A chart without a legend or a ground, whose plot has exactly these margins. */
  static JFreeChart bareChart(XYPlot plot, Insets margins) {
    JFreeChart chart = new JFreeChart(null, null, plot, false);
    chart.setNotify(false);
    chart.setPadding(RectangleInsets.ZERO_INSETS);
    plot.setBackgroundPaint(null);
    plot.setOutlineVisible(false);
    plot.setInsets(new RectangleInsets(margins.getTop(), 0, 0, margins.getRight()));
    plot.setAxisOffset(RectangleInsets.ZERO_INSETS);
    plot.setDomainGridlineStroke(new BasicStroke(1));
    plot.setRangeGridlineStroke(new BasicStroke(1));
    AxisSpace left = new AxisSpace();
    left.setLeft(margins.getLeft());
    plot.setFixedRangeAxisSpace(left);
    AxisSpace below = new AxisSpace();
    below.setBottom(margins.getBottom());
    plot.setFixedDomainAxisSpace(below);
    return chart;
  }
}
