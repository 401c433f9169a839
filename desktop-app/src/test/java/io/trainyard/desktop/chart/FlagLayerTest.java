package io.trainyard.desktop.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.theme.ActiveTheme;
import io.trainyard.desktop.theme.Theme;
import java.util.List;
import java.util.Locale;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class FlagLayerTest {
  private static final int WIDTH = 400;
  private static final int HEIGHT = 200;

  @BeforeAll
  static void startToolkit() throws Exception {
    WindowThread.start();
  }

  @Test
  void keepsTextsWithinTheChartAlsoIfItWasDrawnBeforeItWasShown() throws Exception {
    double right =
        WindowThread.get(() -> {
          PlotArea plot = new PlotArea(new ChartTheme(new ActiveTheme(Theme.DARK)), Locale.ROOT);
          plot.resize(WIDTH, HEIGHT);
          FlagLayer flags = new FlagLayer(plot);
          flags.show(
              List.of(new ChartFlag(1, 0, "worker-2 lost", ChartFlag.Kind.LOSS)),
              ChartFlag::iteration);
          Pane root = new Pane(flags);
          new Scene(root, WIDTH, HEIGHT);
          root.applyCss();
          root.layout();
          return flags.getChildren().stream()
              .filter(Label.class::isInstance)
              .mapToDouble(label -> label.getBoundsInParent().getMaxX())
              .max()
              .orElseThrow();
        });

    assertThat(right).isBetween(PlotArea.LEFT + 20, (double) WIDTH);
  }
}
