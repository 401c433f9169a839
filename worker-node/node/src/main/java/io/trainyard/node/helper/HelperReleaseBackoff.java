package io.trainyard.node.helper;

import io.trainyard.node.helper.ledger.HelperReleaseReason;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The time for which a released helper gets no share. It doubles if a reason of the same kind comes
 * again soon, so a passing fault costs seconds, and a lasting one does not hold up the run.
 *
 * @param until in monotonic nanoseconds
 */
record HelperReleaseBackoff(HelperReleaseReason reason, long until, long nanos) {
  private static final long INITIAL_AFTER_FAILURE = Duration.ofSeconds(1).toNanos();

  /** Longer, because the helper frees the dataset, and must load it again. */
  private static final long INITIAL_WITHOUT_GAIN = Duration.ofSeconds(8).toNanos();

  private static final long MAX_BACKOFF = Duration.ofMinutes(2).toNanos();

  /** However often its link has failed, a helper must be back soon after the link is. */
  private static final long MAX_BACKOFF_IF_LATE = Duration.ofSeconds(8).toNanos();

  /** Leaves a helper on a slow link time to load the dataset and be measured. */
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

  /** The kinds are late results, wrong results, and no gain. */
  private static boolean isSameKind(HelperReleaseReason first, HelperReleaseReason second) {
    return first.isFailure() == second.isFailure()
        && (first == HelperReleaseReason.LATE) == (second == HelperReleaseReason.LATE);
  }

  boolean isOver(long now) {
    return now - until >= 0;
  }
}
