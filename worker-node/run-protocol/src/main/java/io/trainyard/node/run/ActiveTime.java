package io.trainyard.node.run;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * How long a search was active, without its pauses, by the broker's clock. Immutable.
 *
 * @param before the time until the last pause
 * @param since when it became active; null during a pause
 */
public record ActiveTime(Duration before, @Nullable Instant since) {
  static ActiveTime startingAt(Instant at) {
    return new ActiveTime(Duration.ZERO, at);
  }

  ActiveTime pausedAt(Instant at) {
    return new ActiveTime(until(at), null);
  }

  ActiveTime resumedAt(Instant at) {
    return new ActiveTime(before, at);
  }

  public Duration until(Instant now) {
    return since == null || now.isBefore(since)
        ? before
        : before.plus(Duration.between(since, now));
  }
}
