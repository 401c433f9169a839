package io.trainyard.desktop.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.internal.chart.RoundTicks;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.theme.ActiveTheme;
import io.trainyard.desktop.theme.Theme;
import io.trainyard.desktop.theme.ThemePalette;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import javafx.scene.Scene;
import javafx.scene.image.PixelReader;
import javafx.scene.image.WritableImage;
import javafx.scene.layout.StackPane;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class PlotAreaTest {
  private static final int WIDTH = 300;
  private static final int HEIGHT = 200;
  private static final AxisRange SHARES = new AxisRange(0, 1);

  @BeforeAll
  static void startToolkit() throws Exception {
    WindowThread.start();
  }

  /** The last series colour is the colour of the labels. */
  @Test
  void keepsTheColourOfItsLabelsAfterACurveInTheSameColour() throws Exception {
    double darkest =
        WindowThread.get(() -> {
          PlotArea plot = new PlotArea(new ChartTheme(new ActiveTheme(Theme.DARK)), Locale.ROOT);
          plot.resize(WIDTH, HEIGHT);
          new Scene(new StackPane(plot.canvas()), WIDTH, HEIGHT);
          plot.show(frame(ThemePalette.SERIES - 1));
          plot.show(frame(ThemePalette.SERIES - 1));
          return darkestOfLabels(plot.canvas().snapshot(null, null));
        });

    assertThat(darkest)
        .isGreaterThan(ThemePalette.of(Theme.DARK).colour("muted").getBrightness() - 0.1)
        .isLessThan(0.9);
  }

  @Test
  void labelsEachRangeAtLeastTwice() {
    Random random = new Random(3);
    for (int i = 0; i < 1_000; i++) {
      double from = random.nextGaussian();
      double to = from + Math.pow(10, random.nextDouble(-4, 4));

      assertThat(RoundTicks.multiples(from, to, PlotArea.tickStep(from, to, 1)))
          .hasSizeBetween(2, 6);
    }
  }

  @Test
  void hasNoGroundAfterItWasDrawnEmpty() throws Exception {
    double corner =
        WindowThread.get(() -> {
          PlotArea plot = new PlotArea(new ChartTheme(new ActiveTheme(Theme.LIGHT)), Locale.ROOT);
          new Scene(new StackPane(plot.canvas()), WIDTH, HEIGHT);
          plot.resize(WIDTH, HEIGHT);
          plot.show(frame(0));
          return plot.canvas()
              .snapshot(null, null)
              .getPixelReader()
              .getColor(1, HEIGHT - 2)
              .getBrightness();
        });

    assertThat(corner).isEqualTo(1);
  }

  private static double darkestOfLabels(WritableImage picture) {
    PixelReader pixels = picture.getPixelReader();
    double darkest = 1;
    for (int x = 0; x < PlotArea.LEFT - 4; x++) {
      for (int y = 0; y < HEIGHT; y++) {
        darkest = Math.min(darkest, pixels.getColor(x, y).getBrightness());
      }
    }
    return darkest;
  }

  private static ChartFrame frame(int colour) {
    ChartLine line = new ChartLine(new double[] {0, 1}, new double[] {0, 1}, 2);
    ChartSeries series = new ChartSeries("calm", colour, new PointSeries(), false, 0);
    return new ChartFrame(
        List.of(new ChartFrame.Curve(series, line, ChartLine.EMPTY, ChartLine.EMPTY, false)),
        PointSeries.Axis.ITERATION,
        false,
        SHARES,
        SHARES,
        SHARES);
  }
}
