package io.trainyard.node.helper.adaptive;

import io.trainyard.node.helper.ledger.HelperReleaseReason;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The time for which a released helper is not recruited again. It doubles if the helper is soon
 * released for the same kind of reason, so a passing fault costs seconds, and a lasting one rarely
 * delays the run. All durations are in nanoseconds.
 *
 * @param until the end of the backoff, on the monotonic clock
 * @param nanos its length
 */
record HelperReleaseBackoff(HelperReleaseReason reason, long until, long nanos) {
  private static final long INITIAL_AFTER_FAILURE = Duration.ofSeconds(1).toNanos();

  /**
   * This is longer than after a failure, because the helper unloads the dataset and must load it
   * again.
   */
  private static final long INITIAL_WITHOUT_GAIN = Duration.ofSeconds(8).toNanos();

  private static final long MAX_BACKOFF = Duration.ofMinutes(2).toNanos();

  /** However often its link has failed, a helper should return soon after the link does. */
  private static final long MAX_BACKOFF_IF_LATE = Duration.ofSeconds(8).toNanos();

  /**
   * A release counts as repeated if it comes this soon after the end of the previous backoff. A
   * helper on a slow link needs that long to load the dataset and be measured.
   */
  private static final long REPEAT_WINDOW = Duration.ofMinutes(2).toNanos();

  static HelperReleaseBackoff after(
      @Nullable HelperReleaseBackoff previous, HelperReleaseReason reason, long now) {
    long nanos = reason.isFailure() ? INITIAL_AFTER_FAILURE : INITIAL_WITHOUT_GAIN;
    if (previous != null
        && isSameKind(previous.reason, reason)
        && now - previous.until < REPEAT_WINDOW) {
      nanos =
          Math.min(
              2 * previous.nanos,
              reason == HelperReleaseReason.LATE ? MAX_BACKOFF_IF_LATE : MAX_BACKOFF);
    }
    return new HelperReleaseBackoff(reason, now + nanos, nanos);
  }

  /** There are three kinds of reason: a late result, a bad result, and no gain. */
  private static boolean isSameKind(HelperReleaseReason first, HelperReleaseReason second) {
    return first.isFailure() == second.isFailure()
        && (first == HelperReleaseReason.LATE) == (second == HelperReleaseReason.LATE);
  }

  boolean isOver(long now) {
    return now - until >= 0;
  }
}
