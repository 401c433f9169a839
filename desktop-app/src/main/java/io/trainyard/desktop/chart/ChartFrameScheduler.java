package io.trainyard.desktop.chart;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes the frames of a chart on a background thread while data or settings change. It waits
 * until a frame is drawn before it computes the next one. Thread-safe.
 */
public final class ChartFrameScheduler implements AutoCloseable {

  private final Executor ui;
  private final Consumer<ChartFrame> screen;
  private final ScheduledExecutorService thread;
  private final AtomicBoolean drawing = new AtomicBoolean();
  private volatile ChartFrameBuilder frameBuilder;
  private volatile List<ChartSeries> allSeries = List.of();
  private volatile @Nullable ChartFrameRequest request;
  // Used only by the background thread.
  private @Nullable FrameInput lastInput;

  private record FrameInput(List<ChartSeries> series, ChartFrameRequest request, long version) {}

  /**
   * Schedules no frames until {@link #scheduleFrame} is called.
   *
   * @param ui runs work on the JavaFX thread
   * @param screen receives each frame on the JavaFX thread
   * @param thread a single thread, which {@link #close} ends
   */
  ChartFrameScheduler(
      ValueAxisRange scale,
      Executor ui,
      Consumer<ChartFrame> screen,
      ScheduledExecutorService thread) {
    this.frameBuilder = new ChartFrameBuilder(scale);
    this.ui = ui;
    this.screen = screen;
    this.thread = thread;
  }

  /** Schedules one frame at a time, so that a new frame rate applies at once. */
  void scheduleFrame(IntSupplier framesPerSecond) {
    long period = TimeUnit.SECONDS.toMicros(1) / framesPerSecond.getAsInt();
    var _ = thread.schedule(() -> renderFrame(framesPerSecond), period, TimeUnit.MICROSECONDS);
  }

  private void renderFrame(IntSupplier framesPerSecond) {
    try {
      renderIfChanged();
    } finally {
      if (!thread.isShutdown()) {
        scheduleFrame(framesPerSecond);
      }
    }
  }

  /** Applies from the next change of the series or the request on. */
  void setScale(ValueAxisRange scale) {
    frameBuilder = new ChartFrameBuilder(scale);
  }

  public void setSeries(List<ChartSeries> next) {
    allSeries = List.copyOf(next);
  }

  /** Applies new settings at once. Null stops drawing. */
  public void request(@Nullable ChartFrameRequest next) {
    request = next;
    try {
      thread.execute(this::renderIfChanged);
    } catch (RejectedExecutionException e) {
      // The scheduler was closed in the meantime.
      request = null;
    }
  }

  /** Computes a frame if something changed and the previous frame is drawn. */
  void renderIfChanged() {
    ChartFrameRequest wanted = request;
    List<ChartSeries> all = allSeries;
    if (wanted == null || drawing.get()) {
      return;
    }
    long version =
        Stream.concat(all.stream(), wanted.spanned().stream())
            .mapToLong(series -> series.points().version())
            .sum();
    FrameInput next = new FrameInput(all, wanted, version);
    if (next.equals(lastInput)) {
      return;
    }
    ChartFrame frame = frameBuilder.build(all, wanted);
    lastInput = next;
    drawing.set(true);
    ui.execute(() -> {
      try {
        screen.accept(frame);
      } finally {
        drawing.set(false);
      }
      // Only growing data waits for the next frame.
      if (!all.equals(allSeries) || !wanted.equals(request)) {
        request(request);
      }
    });
  }

  @Override
  public void close() {
    request = null;
    thread.shutdownNow();
  }
}
