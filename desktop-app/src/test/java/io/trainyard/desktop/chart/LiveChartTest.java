package io.trainyard.desktop.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.chart.PointSeries.Point;
import io.trainyard.desktop.task.UiThread;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.ActiveTheme;
import io.trainyard.desktop.theme.Theme;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LiveChartTest {
  private final SharedChartSettings settings = new SharedChartSettings();
  private LiveChart chart;
  private LiveChart other;

  @BeforeEach
  void open() throws Exception {
    WindowThread.start();
    chart = WindowThread.get(this::chart);
    other = WindowThread.get(this::chart);
    await().until(() -> WindowThread.get(() -> chart.frame() != null && other.frame() != null));
  }

  private LiveChart chart() {
    LiveChart made =
        new LiveChart(
            new LiveChart.Config("", "", "", ValueAxisRange.FROM_ZERO, Double::toString, true),
            settings,
            new Translations(Language.ENGLISH),
            new ActiveTheme(Theme.DARK),
            new UiThread(),
            () -> 20);
    new Scene(made);
    made.resize(400, 300);
    made.layout();
    made.setSeries(List.of(series("long", 100), series("short", 50)));
    made.setActive(true);
    return made;
  }

  private static ChartSeries series(String name, int steps) {
    PointSeries points = new PointSeries();
    IntStream.rangeClosed(0, steps).forEach(step -> points.add(new Point(1, step, step, step)));
    return new ChartSeries(name, 0, points, false, 0);
  }

  @AfterEach
  void close() throws Exception {
    run(() -> List.of(chart, other).forEach(LiveChart::close));
  }

  private static void run(Runnable action) throws Exception {
    WindowThread.get(Executors.callable(action, true));
  }

  private void press(KeyCode key, boolean shift) throws Exception {
    run(() ->
        chart.fireEvent(
            new KeyEvent(KeyEvent.KEY_PRESSED, "", "", key, shift, false, false, false)));
  }

  private static double lowest(LiveChart of) throws Exception {
    return WindowThread.get(() -> Objects.requireNonNull(of.frame()).y().from());
  }

  private static List<String> readings(LiveChart of) throws Exception {
    return WindowThread.get(() ->
        of.lookupAll(".cursor-name").stream()
            .filter(name -> of.lookup(".cursor-box").isVisible())
            .map(name -> ((Label) name).getText())
            .toList());
  }

  @Test
  void hasReadingsOnlyInTheChartInUseAndOfRunsThatReachTheCursor() throws Exception {
    press(KeyCode.LEFT, false);

    assertThat(readings(chart)).containsExactly("long");
    assertThat(readings(other)).isEmpty();
  }

  @Test
  void hidesTheCursorOnEscapeAndWhenItIsNoLongerVisible() throws Exception {
    press(KeyCode.LEFT, false);
    press(KeyCode.ESCAPE, false);
    assertThat(WindowThread.get(settings.cursor()::get)).isNaN();

    press(KeyCode.LEFT, false);
    run(() -> chart.setActive(false));
    assertThat(WindowThread.get(settings.cursor()::get)).isNaN();
  }

  @Test
  void zoomsTheValuesOfOneChartUntilTheZoomIsReset() throws Exception {
    press(KeyCode.UP, true);
    assertThat(lowest(chart)).isGreaterThan(5);
    assertThat(lowest(other)).isLessThanOrEqualTo(0);

    press(KeyCode.HOME, false);
    await().until(() -> lowest(chart) == 0);
  }
}
