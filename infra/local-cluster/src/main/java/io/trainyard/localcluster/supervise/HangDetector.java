package io.trainyard.localcluster.supervise;

import java.time.Duration;
import java.time.Instant;

/**
 * Detects a node that hangs while it starts: it is not ready and uses next to no processor time. On
 * a busy machine a start takes long, too, but the process keeps working. Not thread-safe.
 */
final class HangDetector {
  static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Duration LEAST_WORK = Duration.ofMillis(100);

  private Duration worked = Duration.ZERO;
  private Instant since;

  HangDetector(Instant started) {
    this.since = started;
  }

  /**
   * @param cpuTime that the process has used since its start
   */
  boolean isHanging(Duration cpuTime, Instant now) {
    if (cpuTime.minus(worked).compareTo(LEAST_WORK) >= 0) {
      worked = cpuTime;
      since = now;
    }
    return !now.isBefore(since.plus(TIMEOUT));
  }
}
