package io.trainyard.desktop.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.desktop.chart.PointSeries.Axis;
import io.trainyard.desktop.chart.PointSeries.Point;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ChartFrameSchedulerTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final ChartFrameRequest REQUEST =
      new ChartFrameRequest(Axis.ITERATION, 0, false, null, Double.NaN, 50, List.of());

  private final PointSeries points = new PointSeries();
  private final List<ChartFrame> drawn = new ArrayList<>();
  private final Queue<Runnable> window = new ArrayDeque<>();
  private final ManualScheduler executor = new ManualScheduler();
  private final ChartFrameScheduler scheduler =
      new ChartFrameScheduler(
          ValueAxisRange.FROM_ZERO,
          work -> {
            synchronized (window) {
              window.add(work);
            }
          },
          drawn::add,
          executor);

  @AfterEach
  void close() {
    scheduler.close();
  }

  @Test
  void drawsOneFrameForEachChange() {
    begin();
    draw();

    scheduler.renderIfChanged();
    scheduler.renderIfChanged();
    assertThat(waiting()).isZero();
    points.add(new Point(1, 2, 2, 2));
    scheduler.renderIfChanged();
    draw();

    assertThat(drawn).hasSize(2);
  }

  @Test
  void waitsUntilTheLastFrameIsDrawn() {
    begin();

    points.add(new Point(1, 2, 2, 2));
    scheduler.renderIfChanged();
    assertThat(waiting()).isEqualTo(1);
    draw();
    scheduler.renderIfChanged();

    assertThat(waiting()).isEqualTo(1);
  }

  @Test
  void drawsNothingWhileStopped() {
    begin();
    draw();

    scheduler.request(null);
    points.add(new Point(1, 2, 2, 2));
    scheduler.renderIfChanged();

    assertThat(waiting()).isZero();
  }

  @Test
  void appliesANewFrameRateAtOnce() {
    AtomicInteger framesPerSecond = new AtomicInteger(10);
    scheduler.scheduleFrame(framesPerSecond::get);

    framesPerSecond.set(20);
    executor.next();

    assertThat(executor.delays).containsExactly(Duration.ofMillis(100), Duration.ofMillis(50));
  }

  /** Records delays and holds scheduled work until the test runs it. */
  private static final class ManualScheduler extends ScheduledThreadPoolExecutor {
    final List<Duration> delays = new ArrayList<>();
    private Runnable held = () -> {};

    ManualScheduler() {
      super(1);
    }

    void next() {
      held.run();
    }

    @Override
    public void execute(Runnable work) {
      var _ = super.schedule(work, 0, TimeUnit.NANOSECONDS);
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable work, long delay, TimeUnit unit) {
      delays.add(Duration.of(delay, unit.toChronoUnit()));
      held = work;
      return super.schedule(() -> {}, 0, unit);
    }
  }

  private void begin() {
    points.add(new Point(1, 1, 1, 1));
    scheduler.setSeries(List.of(new ChartSeries("a", 0, points, false, 0)));
    scheduler.request(REQUEST);
    await().atMost(LIMIT).until(() -> waiting() == 1);
  }

  private int waiting() {
    synchronized (window) {
      return window.size();
    }
  }

  private void draw() {
    synchronized (window) {
      window.remove().run();
    }
  }
}
