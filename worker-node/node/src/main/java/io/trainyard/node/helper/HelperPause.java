package io.trainyard.node.helper;

import io.trainyard.node.helper.ledger.Release;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The time for which a released helper gets no share. It doubles if a reason of the same kind comes
 * again soon, so a passing fault costs seconds, and a lasting one does not hold up the run.
 *
 * @param until in monotonic nanoseconds
 */
record HelperPause(Release why, long until, long length) {
  private static final long AFTER_FAILURE = Duration.ofSeconds(1).toNanos();

  /** Longer, because the helper frees the dataset, and must load it again. */
  private static final long WITHOUT_GAIN = Duration.ofSeconds(8).toNanos();

  private static final long LONGEST = Duration.ofMinutes(2).toNanos();

  /** However often its link has failed, a helper must be back soon after the link is. */
  private static final long LONGEST_IF_LATE = Duration.ofSeconds(8).toNanos();

  /** Leaves a helper on a slow link time to load the dataset and be measured. */
  private static final long SOON = Duration.ofMinutes(2).toNanos();

  static HelperPause after(@Nullable HelperPause last, Release why, long now) {
    long length = why.isFailure() ? AFTER_FAILURE : WITHOUT_GAIN;
    if (last != null && isSameKind(last.why, why) && now - last.until < SOON) {
      length = Math.min(2 * last.length, why == Release.LATE ? LONGEST_IF_LATE : LONGEST);
    }
    return new HelperPause(why, now + length, length);
  }

  /** The kinds are late results, wrong results, and no gain. */
  private static boolean isSameKind(Release first, Release second) {
    return first.isFailure() == second.isFailure()
        && (first == Release.LATE) == (second == Release.LATE);
  }

  boolean isOver(long now) {
    return now - until >= 0;
  }
}
