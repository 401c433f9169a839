package io.trainyard.tools.window;

import io.trainyard.contract.codec.Json;
import io.trainyard.tools.bench.ChartBenchReport;
import io.trainyard.tools.bench.ChartBenchReport.DrawingMethod;
import io.trainyard.tools.bench.ChartBenchReport.Frames;
import io.trainyard.tools.bench.ChartBenchReport.RunsTable;
import io.trainyard.tools.bench.Machine;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import javafx.application.Platform;
import javafx.scene.Scene;
import javafx.stage.Stage;

/**
 * Measures the frame times of this program's chart and of two others while points arrive. Do not
 * use it on the JavaFX thread.
 */
public record ChartBench(int seconds) {
  private static final int SERIES = 5;
  private static final int POINTS_PER_SECOND = 100;
  private static final int OWN_POINTS = 1_000_000;
  private static final int OTHER_POINTS = 20_000;
  private static final int WARM_UP_SECONDS = 3;
  private static final double WIDTH = 1_000;
  private static final double HEIGHT = 600;

  /**
   * Prints the report as JSON, alone on standard output. The only argument is the duration of each
   * measurement in seconds.
   */
  public static void main(String[] args) throws Exception {
    PrintStream out = System.out;
    System.setOut(System.err);
    CountDownLatch started = new CountDownLatch(1);
    Platform.startup(started::countDown);
    started.await();
    Platform.setImplicitExit(false);
    out.println(Json.text(new ChartBench(Integer.parseInt(args[0])).run()));
    out.flush();
    System.exit(0);
  }

  private ChartBenchReport run() throws Exception {
    Frames own = measure(MeasuredChart::trainyard, OWN_POINTS);
    Frames javaFx = measure(MeasuredChart::javaFx, OTHER_POINTS);
    Frames jFreeChart = measure(MeasuredChart::jFreeChart, OTHER_POINTS);
    List<DrawingMethod> entries =
        List.of(
            new DrawingMethod("Trainyard", OWN_POINTS, own, 1, 1),
            compared("JavaFX LineChart", javaFx, own),
            compared("JFreeChart XYSeries", jFreeChart, own));
    RunsTable table = new RunsTableBench(seconds).run();
    return new ChartBenchReport(Machine.here(), SERIES, POINTS_PER_SECOND, seconds, entries, table);
  }

  private static DrawingMethod compared(String name, Frames stats, Frames own) {
    return new DrawingMethod(
        name, OTHER_POINTS, stats, stats.p50() / own.p50(), stats.p99() / own.p99());
  }

  private Frames measure(Function<SampleLossCurves, MeasuredChart> factory, int points)
      throws Exception {
    SampleLossCurves curves = new SampleLossCurves(SERIES, points / SERIES);
    Stage stage = UiThreadWait.call(Stage::new);
    MeasuredChart chart =
        UiThreadWait.call(() -> {
          MeasuredChart made = factory.apply(curves);
          stage.setScene(new Scene(made.node(), WIDTH, HEIGHT));
          stage.show();
          return made;
        });
    AtomicBoolean ended = new AtomicBoolean();
    ScheduledExecutorService source = Executors.newSingleThreadScheduledExecutor();
    try {
      FrameTimeRecorder times = UiThreadWait.call(FrameTimeRecorder::new);
      AtomicLong iteration = new AtomicLong(curves.points());
      Executor executor = chart.threadSafe() ? Runnable::run : work -> onUiThread(work, ended);
      long period = TimeUnit.SECONDS.toMicros(1) / POINTS_PER_SECOND;
      var _ =
          source.scheduleAtFixedRate(
              () -> addPoints(chart, curves, iteration.incrementAndGet(), executor),
              period,
              period,
              TimeUnit.MICROSECONDS);
      UiThreadWait.pass(WARM_UP_SECONDS);
      times.count();
      UiThreadWait.pass(seconds);
      ended.set(true);
      return UiThreadWait.call(times::stop);
    } finally {
      source.shutdownNow();
      ended.set(true);
      UiThreadWait.call(() -> {
        chart.close().run();
        stage.close();
        return stage;
      });
    }
  }

  private static void addPoints(
      MeasuredChart chart, SampleLossCurves curves, long iteration, Executor executor) {
    for (int i = 0; i < curves.series(); i++) {
      int curve = i;
      double value = curves.value(curve, iteration);
      executor.execute(() -> chart.points().add(curve, iteration, value));
    }
  }

  /** Skips waiting points after the end: a slow chart would need minutes to draw them. */
  private static void onUiThread(Runnable work, AtomicBoolean ended) {
    Platform.runLater(() -> {
      if (!ended.get()) {
        work.run();
      }
    });
  }
}
