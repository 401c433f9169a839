package io.trainyard.desktop.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.desktop.chart.ChartFrame.Curve;
import java.awt.Color;
import java.awt.image.BufferedImage;
import java.util.List;
import javafx.geometry.Insets;
import org.jfree.chart.JFreeChart;
import org.junit.jupiter.api.Test;

class CurvePlotTest {
  private static final double[] X = {10, 30, 50, 70, 90};

  @Test
  void drawsLinesWithGapsAndFaintLinesBehindThem() {
    ChartLine main = new ChartLine(X, new double[] {80, 80, Double.NaN, 80, 80}, X.length);
    ChartLine faint = new ChartLine(X, new double[] {80, 80, 20, 20, 20}, X.length);

    BufferedImage image = draw(main, faint);

    assertThat(image.getRGB(20, 20)).isEqualTo(Color.RED.getRGB());
    assertThat(image.getRGB(80, 20)).isEqualTo(Color.RED.getRGB());
    assertThat(image.getRGB(50, 20)).isZero();
    assertThat(new Color(image.getRGB(80, 80), true).getAlpha()).isBetween(1, 80);
  }

  private static BufferedImage draw(ChartLine main, ChartLine faint) {
    GivenTicksAxis x = new GivenTicksAxis();
    GivenTicksAxis y = new GivenTicksAxis();
    x.setRange(0, 100);
    y.setRange(0, 100);
    CurvePlot plot = new CurvePlot(x, y, index -> Color.RED);
    ChartSeries series = new ChartSeries("loss", 0, new PointSeries(), true, 0);
    plot.setCurves(List.of(new Curve(series, main, faint, ChartLine.EMPTY, false)));
    JFreeChart chart = ChartTheme.bareChart(plot, Insets.EMPTY);
    chart.setBackgroundPaint(null);
    return chart.createBufferedImage(100, 100);
  }
}
