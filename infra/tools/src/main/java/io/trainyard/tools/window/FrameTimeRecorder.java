package io.trainyard.tools.window;

import io.trainyard.tools.bench.ChartBenchReport.Frames;
import java.util.Arrays;
import java.util.stream.DoubleStream;
import javafx.animation.AnimationTimer;

/**
 * Measures the time from one frame to the next. Use it on the JavaFX thread, except {@link #count}.
 */
final class FrameTimeRecorder {

  private static final double NANOS = 1e6;

  private final DoubleStream.Builder millis = DoubleStream.builder();
  private long before = System.nanoTime();
  private volatile long from = Long.MAX_VALUE;
  private final AnimationTimer timer =
      new AnimationTimer() {
        @Override
        public void handle(long now) {
          frame(System.nanoTime());
        }
      };

  FrameTimeRecorder() {
    timer.start();
  }

  /** Starts counting. Safe for any thread, because the JavaFX thread may be busy for long. */
  void count() {
    from = System.nanoTime();
  }

  private void frame(long now) {
    if (now >= from) {
      millis.add((now - Math.max(before, from)) / NANOS);
    }
    before = now;
  }

  /** Stops and returns the result. An unfinished frame counts with the time it has taken. */
  Frames stop() {
    timer.stop();
    frame(System.nanoTime());
    double[] sorted = millis.build().sorted().toArray();
    return new Frames(sorted.length, at(sorted, 0.5), at(sorted, 0.99), sorted[sorted.length - 1]);
  }

  /**
   * The frame time below which this fraction of the time passes. A frame of ten seconds thus weighs
   * as much as hundreds of short ones.
   */
  private static double at(double[] sorted, double share) {
    double wanted = share * Arrays.stream(sorted).sum();
    double passed = 0;
    for (double frame : sorted) {
      passed += frame;
      if (passed >= wanted) {
        return frame;
      }
    }
    return sorted[sorted.length - 1];
  }
}
