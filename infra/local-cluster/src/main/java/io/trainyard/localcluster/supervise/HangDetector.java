package io.trainyard.localcluster.supervise;

import java.time.Duration;
import java.time.Instant;

/**
 * Detects a node that hangs while it starts: it is not ready and uses next to no processor time. On
 * a busy machine a start takes long, too, but the process keeps working. Not thread-safe.
 */
final class HangDetector {
  static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration MIN_WORK = Duration.ofMillis(100);

  /** After a longer gap between checks, the supervisor was paused too, so it counts anew. */
  private static final Duration LONGEST_GAP = Duration.ofSeconds(10);

  private Duration worked = Duration.ZERO;
  private Instant since;
  private Instant checked;

  HangDetector(Instant started) {
    this.since = started;
    this.checked = started;
  }

  /** Readiness is checked far more often, and on macOS, each measurement starts a program. */
  boolean isDue(Instant now) {
    return Duration.between(checked, now).abs().compareTo(INTERVAL) >= 0;
  }

  /**
   * @param cpuTime that the process has used since its start
   */
  boolean isHanging(Duration cpuTime, Instant now) {
    boolean slept = now.isAfter(checked.plus(LONGEST_GAP));
    checked = now;
    if (slept || cpuTime.minus(worked).compareTo(MIN_WORK) >= 0) {
      worked = cpuTime;
      since = now;
    }
    return !now.isBefore(since.plus(TIMEOUT));
  }
}
