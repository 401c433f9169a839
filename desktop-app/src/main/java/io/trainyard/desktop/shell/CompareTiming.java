package io.trainyard.desktop.shell;

import io.trainyard.client.compare.Comparison;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.chart.AxisRange;
import io.trainyard.desktop.chart.CurveData;
import io.trainyard.desktop.chart.LiveChart;
import io.trainyard.desktop.chart.LoadedCurve;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import javafx.animation.AnimationTimer;
import javafx.application.Platform;
import javafx.scene.shape.Rectangle;
import javafx.stage.Stage;

/**
 * Opens Compare with the newest runs, zooms into its first chart, writes how long both took as
 * JSON, and exits. The system property {@code trainyard.compareTiming} names the file.
 */
final class CompareTiming extends AnimationTimer {
  private static final int ZOOMED_STEPS = 1_000;

  private final MainWindow window;
  private final Stage stage;
  private final ApplicationSession session;
  private final Path file = Path.of(System.getProperty("trainyard.compareTiming", ""));
  private final Map<String, Number> figures = new LinkedHashMap<>();
  private Runnable phase = this::open;
  private long began;

  CompareTiming(MainWindow window, Stage stage, ApplicationSession session) {
    this.window = window;
    this.stage = stage;
    this.session = session;
  }

  void startIfRequested() {
    if (!file.toString().isEmpty()) {
      start();
    }
  }

  @Override
  public void handle(long now) {
    phase.run();
  }

  private void open() {
    List<RunView> runs = session.connection().snapshot().get().runs();
    if (!runs.isEmpty()) {
      figures.put("runs", Math.min(runs.size(), Comparison.MAX_RUNS));
      began = System.nanoTime();
      window.layout().compare(runs.stream().map(RunView::runId).toList());
      measure("firstChartsSeconds", this::allDrawn, this::zoom);
    }
  }

  private List<LiveChart> charts() {
    return stage.getScene().getRoot().lookupAll(".compare-chart .chart-pane").stream()
        .map(LiveChart.class::cast)
        .toList();
  }

  private boolean allDrawn() {
    int runs = figures.getOrDefault("runs", 0).intValue();
    return !charts().isEmpty() && charts().stream().allMatch(it -> curves(it).count() == runs);
  }

  private static Stream<CurveData> curves(LiveChart chart) {
    return Stream.ofNullable(chart.frame())
        .flatMap(frame -> frame.curves().stream())
        .map(curve -> curve.series().points());
  }

  private void zoom() {
    figures.put("charts", charts().size());
    LiveChart chart = charts().getFirst();
    double middle = Objects.requireNonNull(chart.frame()).fullRange().to() / 2;
    chart.requestFocus();
    began = System.nanoTime();
    chart.settings().zoom().set(new AxisRange(middle, middle + ZOOMED_STEPS));
    measure(
        "zoomSeconds",
        () -> curves(chart).allMatch(it -> it instanceof LoadedCurve loaded && loaded.isExact()),
        this::finish);
  }

  /** Stops the clock one pulse after the condition holds, when that frame is on the screen. */
  private void measure(String name, BooleanSupplier done, Runnable next) {
    phase =
        () -> {
          if (done.getAsBoolean()) {
            phase =
                () -> {
                  // A snapshot waits for the render thread.
                  new Rectangle(1, 1).snapshot(null, null);
                  figures.put(name, (System.nanoTime() - began) / 1e9);
                  next.run();
                };
          }
        };
  }

  private void finish() {
    stop();
    try {
      Files.writeString(file, Json.text(figures));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      Platform.exit();
    }
  }
}
