package io.trainyard.localcluster.supervise;

import java.time.Duration;

/**
 * The delay before an exited service is restarted: 1 s after the first exit, doubling up to 30 s.
 * It starts again from 1 s once the service has been up for a minute.
 */
record RestartBackoff(int consecutiveExits) {
  private static final Duration MAX_DELAY = Duration.ofSeconds(30);
  private static final Duration STABLE_AFTER = Duration.ofMinutes(1);
  private static final int MAX_DOUBLINGS = 5;

  static RestartBackoff none() {
    return new RestartBackoff(0);
  }

  /** The given time is how long the service had been up, zero if it never was. */
  RestartBackoff afterExit(Duration served) {
    return new RestartBackoff(served.compareTo(STABLE_AFTER) >= 0 ? 1 : consecutiveExits + 1);
  }

  Duration delay() {
    if (consecutiveExits == 0) {
      return Duration.ZERO;
    }
    Duration doubled = Duration.ofSeconds(1L << Math.min(consecutiveExits - 1, MAX_DOUBLINGS));
    return doubled.compareTo(MAX_DELAY) < 0 ? doubled : MAX_DELAY;
  }
}
