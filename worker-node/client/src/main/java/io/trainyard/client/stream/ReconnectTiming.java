package io.trainyard.client.stream;

import java.time.Duration;

/**
 * The time limits and reconnection delays of an event stream.
 *
 * @param stallTimeout how long a connection may deliver nothing, not even heartbeats, before it
 *     counts as dead
 * @param firstDelay delay before the first reconnection
 * @param maxDelay upper limit of the delay, which doubles with each failure
 */
record ReconnectTiming(Duration stallTimeout, Duration firstDelay, Duration maxDelay) {
  static final ReconnectTiming DEFAULTS =
      new ReconnectTiming(Duration.ofSeconds(45), Duration.ofMillis(500), Duration.ofSeconds(15));

  /** The delay after a number of consecutive failures, at least 1. */
  Duration retryDelay(int failures) {
    long doubled = firstDelay.toMillis() << Math.min(Math.max(failures - 1, 0), 20);
    return doubled > maxDelay.toMillis() ? maxDelay : Duration.ofMillis(doubled);
  }
}
