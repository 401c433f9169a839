package io.trainyard.node.master.assignment;

import io.trainyard.node.run.Attempt;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.time.MonotonicTimer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.DoubleSupplier;

/**
 * Delays the next attempt of a run after it was lost or failed: 1 s, then twice as long each time,
 * up to 60 s. Each delay is up to a fifth shorter at random, so that runs lost together do not
 * restart together. It starts when this master first sees the loss, by its monotonic clock. Safe
 * for use by any thread.
 */
public final class RetryBackoff {
  private static final Duration FIRST_DELAY = Duration.ofSeconds(1);
  private static final Duration MAX_DELAY = Duration.ofSeconds(60);
  private static final int MAX_DOUBLINGS = 6;
  private static final double MAX_JITTER = 0.2;

  private final MonotonicTimer timer;
  private final DoubleSupplier jitter;
  private final Map<String, Delay> delays = new ConcurrentHashMap<>();

  /** How long a run waits after an attempt, by the monotonic clock. */
  private record Delay(int afterAttempt, long until) {}

  public RetryBackoff(MonotonicTimer timer, DoubleSupplier jitter) {
    this.timer = timer;
    this.jitter = jitter;
  }

  /** Returns the remaining delay of a queued run; zero if it may start. */
  Duration remaining(Run run) {
    int failures = Math.max(run.failedAttempts(), failuresInARow(run.attempts()));
    if (failures == 0) {
      return Duration.ZERO;
    }
    Delay delay =
        delays.compute(
            run.id(),
            (id, known) ->
                known != null && known.afterAttempt() == run.attemptNumber()
                    ? known
                    : new Delay(run.attemptNumber(), timer.nanoTime() + delayNanos(failures)));
    return Duration.ofNanos(Math.max(0, delay.until() - timer.nanoTime()));
  }

  public void forgetStarted(RunRegistry registry) {
    delays.keySet().removeIf(runId -> !isQueued(registry, runId));
  }

  private static boolean isQueued(RunRegistry registry, String runId) {
    return registry.find(runId).map(run -> run.phase() instanceof RunPhase.Queued).orElse(false);
  }

  private long delayNanos(int failures) {
    Duration doubled = FIRST_DELAY.multipliedBy(1L << Math.min(failures - 1, MAX_DOUBLINGS));
    Duration delay = doubled.compareTo(MAX_DELAY) > 0 ? MAX_DELAY : doubled;
    return (long) (delay.toNanos() * (1 - MAX_JITTER * jitter.getAsDouble()));
  }

  /** Failures that do not count towards the retry limit, such as an outage, cause a delay too. */
  private static int failuresInARow(List<Attempt> attempts) {
    int failed = 0;
    for (int i = attempts.size() - 1; i >= 0 && failed <= MAX_DOUBLINGS; i--) {
      if (attempts.get(i).outcome() != Attempt.Outcome.FAILED) {
        break;
      }
      failed++;
    }
    return failed;
  }
}
