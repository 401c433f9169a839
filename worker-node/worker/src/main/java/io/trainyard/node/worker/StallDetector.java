package io.trainyard.node.worker;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Detects a training that hangs: it neither makes a step nor computes for 60 ticks, or for 20 times
 * the usual duration of a step if that is longer. So no phase has to report in time, however slow
 * the computer is. An endless loop computes, too; it is ended by a limit on the processor time
 * between two steps, which other programs do not use up. Counts the ticks of the worker's own
 * timer, so that a suspended process does not look stalled. Not thread-safe.
 */
final class StallDetector {
  static final int MIN_TICKS = 60;
  private static final int MEDIAN_FACTOR = 20;
  private static final int MAX_SAMPLES = 31;
  private static final int TICKS_PER_NOTICE = 30;

  /** This is half a percent of a core for 60 ticks, more than a waiting thread needs to poll. */
  private static final long MIN_WORK_NANOS = Duration.ofMillis(300).toNanos();

  private static final int MAX_WORK_TICKS = 15 * 60;
  private static final long TICK_NANOS = Duration.ofSeconds(1).toNanos();

  private final Deque<Double> recentTicksPerStep = new ArrayDeque<>();
  private long steps;
  private long ticksWithoutStep;
  private long ticksWithoutWork;
  private @Nullable Duration cpuTime;
  private long workSinceStep;
  private long workAtLastSign;

  enum Finding {
    NOTHING,
    /** The training computes, but has made no step for a while. This is found every 30 ticks. */
    LONG_STEP,
    HANGS
  }

  /**
   * Call once a second.
   *
   * @param stepsNow total number of steps: iterations, loaded chunks, evaluated batches
   * @param cpuTimeNow total processor time of the training's threads
   * @param idle whether the training is suspended or waits for a store; such ticks do not count
   */
  Finding tick(long stepsNow, Duration cpuTimeNow, boolean idle) {
    long work = cpuTime == null ? 0 : cpuTimeNow.minus(cpuTime).toNanos();
    cpuTime = cpuTimeNow;
    if (stepsNow != steps) {
      stepped(stepsNow);
      return Finding.NOTHING;
    }
    if (idle) {
      return Finding.NOTHING;
    }
    count(work);
    double limit = limit();
    if (ticksWithoutWork >= limit
        || workSinceStep >= Math.max(MAX_WORK_TICKS, limit) * TICK_NANOS) {
      return Finding.HANGS;
    }
    return ticksWithoutStep % TICKS_PER_NOTICE == 0 && ticksWithoutWork < TICKS_PER_NOTICE / 2
        ? Finding.LONG_STEP
        : Finding.NOTHING;
  }

  private void stepped(long stepsNow) {
    addSample((ticksWithoutStep + 1.0) / (stepsNow - steps));
    steps = stepsNow;
    ticksWithoutStep = 0;
    ticksWithoutWork = 0;
    workSinceStep = 0;
    workAtLastSign = 0;
  }

  /** Counts at most one core, so that many cores do not reach the limit sooner. */
  private void count(long work) {
    ticksWithoutStep++;
    ticksWithoutWork++;
    workSinceStep += Math.max(0, Math.min(work, TICK_NANOS));
    if (workSinceStep - workAtLastSign >= MIN_WORK_NANOS) {
      workAtLastSign = workSinceStep;
      ticksWithoutWork = 0;
    }
  }

  private void addSample(double ticksPerStep) {
    recentTicksPerStep.add(ticksPerStep);
    if (recentTicksPerStep.size() > MAX_SAMPLES) {
      recentTicksPerStep.remove();
    }
  }

  private double limit() {
    double median =
        recentTicksPerStep.stream()
            .sorted()
            .skip(recentTicksPerStep.size() / 2)
            .findFirst()
            .orElse(0.0);
    return Math.max(MIN_TICKS, MEDIAN_FACTOR * median);
  }
}
