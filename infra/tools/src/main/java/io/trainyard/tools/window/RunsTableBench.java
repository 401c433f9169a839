package io.trainyard.tools.window;

import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.telemetry.MetricHistory;
import io.trainyard.desktop.cluster.LocalComputer;
import io.trainyard.desktop.context.Navigation;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.UserNotifications;
import io.trainyard.desktop.live.RunFeedFactory;
import io.trainyard.desktop.page.runs.RunsPage;
import io.trainyard.desktop.preferences.DesktopSettingsStore;
import io.trainyard.desktop.task.TaskRunner;
import io.trainyard.desktop.task.UiThread;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.ActiveTheme;
import io.trainyard.desktop.theme.StyleSheets;
import io.trainyard.desktop.theme.Theme;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.tools.bench.ChartBenchReport.Frames;
import io.trainyard.tools.bench.ChartBenchReport.RunsTable;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javafx.animation.AnimationTimer;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.stage.Stage;

/**
 * Measures the page of runs with thousands of runs, their curves and its charts. It scrolls in
 * every frame, sorts or filters every second, and runs change meanwhile. Do not use it on the
 * JavaFX thread.
 */
record RunsTableBench(int seconds) {
  private static final int RUNS = 5_000;
  private static final int POINTS = 200;
  private static final int ROWS_PER_FRAME = 7;
  private static final int FRAMES_PER_SECOND = 60;

  /** The time until the simulated user has used each filter, and the JVM has compiled the code. */
  private static final int WARM_UP_SECONDS = 6;

  private static final String[] FILTERS = {"", "m", "mn", "mnist", "cnn", "batch-1"};

  RunsTable run() throws Exception {
    Path settings = settings();
    UiThread ui = new UiThread();
    try (TaskRunner tasks = new TaskRunner(ui)) {
      ManyRunsConnection runs = new ManyRunsConnection(RUNS);
      Stage stage = UiThreadWait.call(Stage::new);
      RunsPage page =
          UiThreadWait.call(
              () -> new RunsPage(context(runs, tasks, ui, settings), RunsTableBench::metrics));
      SimulatedUser user = UiThreadWait.call(() -> show(stage, page, runs));
      FrameTimeRecorder times = UiThreadWait.call(FrameTimeRecorder::new);
      UiThreadWait.pass(WARM_UP_SECONDS);
      times.count();
      UiThreadWait.pass(seconds);
      return UiThreadWait.call(() -> {
        Frames measured = times.stop();
        user.stop();
        page.close();
        stage.close();
        return new RunsTable(RUNS, measured);
      });
    }
  }

  private static MetricHistory metrics(String runId) {
    SampleLossCurves curves = new SampleLossCurves(1, POINTS);
    int curve = Math.floorMod(runId.hashCode(), 10);
    List<Metric> points = new ArrayList<>();
    for (int i = 1; i <= POINTS; i++) {
      Instant at = Instant.EPOCH.plusSeconds(i);
      double loss = curves.value(curve, i);
      points.add(
          new Metric.Iteration(
              runId,
              1,
              i,
              "worker-1",
              1,
              1,
              i,
              POINTS,
              loss,
              1_000,
              at,
              null,
              null,
              null,
              null,
              null,
              null,
              null,
              null));
    }
    return new MetricHistory(runId, 0, points, null);
  }

  /** A temporary file for the settings of the page. */
  private static Path settings() throws IOException {
    Path folder = Files.createTempDirectory("trainyard-bench");
    folder.toFile().deleteOnExit();
    Path file = folder.resolve("desktop.json");
    file.toFile().deleteOnExit();
    return file;
  }

  private static PageContext context(
      ManyRunsConnection runs, TaskRunner tasks, UiThread ui, Path file) {
    DesktopSettingsStore preferences = DesktopSettingsStore.open(file, tasks);
    preferences.remember(RunsPage.VIEW, new RunsPage.SavedView("search", true));
    return new PageContext(
        runs,
        new RunFeedFactory(runs::client, ui, Clock.systemUTC()),
        tasks,
        new Translations(Language.ENGLISH),
        preferences,
        new ActiveTheme(Theme.DARK),
        unsupported(UserNotifications.class),
        unsupported(Navigation.class),
        Clock.systemUTC(),
        new LocalComputer(TrainyardHome.namedIn(System.getenv()), Map.of(), _ -> {}));
  }

  /** An implementation that the measured page never calls. */
  private static <T> T unsupported(Class<T> type) {
    InvocationHandler refuse =
        (proxy, method, arguments) -> {
          throw new UnsupportedOperationException(method.toString());
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, refuse));
  }

  private static SimulatedUser show(Stage stage, RunsPage page, ManyRunsConnection runs) {
    StyleSheets.loadFonts();
    Scene scene = new Scene((Parent) page.node(), 1_072, 716);
    StyleSheets.apply(scene, Theme.DARK);
    stage.setScene(scene);
    stage.show();
    page.onShown();
    SimulatedUser user = new SimulatedUser(scene, runs);
    user.start();
    return user;
  }

  /** Scrolls in every frame, and sorts, filters or changes runs once a second. */
  private static final class SimulatedUser extends AnimationTimer {
    private final TableView<?> table;
    private final TextField filter;
    private final ManyRunsConnection runs;
    private int frames;
    private int row;

    SimulatedUser(Scene scene, ManyRunsConnection runs) {
      this.table = (TableView<?>) Objects.requireNonNull(scene.lookup("#runs-table"));
      this.filter = (TextField) Objects.requireNonNull(scene.lookup("#runs-filter"));
      this.runs = runs;
    }

    @Override
    public void handle(long now) {
      frames++;
      row = (row + ROWS_PER_FRAME) % Math.max(1, table.getItems().size());
      table.scrollTo(row);
      int second = frames / FRAMES_PER_SECOND;
      switch (frames % FRAMES_PER_SECOND) {
        case 0 -> runs.updateRuns(second);
        case 20 -> sortBy(second);
        case 40 -> filter.setText(FILTERS[second % FILTERS.length]);
        default -> {}
      }
    }

    private void sortBy(int second) {
      sort(table, 1 + second % (table.getVisibleLeafColumns().size() - 1));
    }

    private static <T> void sort(TableView<T> table, int column) {
      TableColumn<T, ?> by = table.getVisibleLeafColumn(column);
      by.setSortType(
          by.getSortType() == TableColumn.SortType.ASCENDING
              ? TableColumn.SortType.DESCENDING
              : TableColumn.SortType.ASCENDING);
      table.getSortOrder().setAll(List.of(by));
    }
  }
}
