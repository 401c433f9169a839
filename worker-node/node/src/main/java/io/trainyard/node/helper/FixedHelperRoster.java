package io.trainyard.node.helper;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The helpers of an attempt, as their messages show them. Times are monotonic nanoseconds. Not
 * thread-safe.
 */
final class FixedHelperRoster {
  /** A helper that has been silent for so long counts as lost. */
  static final Duration SILENCE_TIMEOUT = Duration.ofSeconds(5);

  /** A late helper gets no work for so long; twice as long after each further time. */
  private static final Duration INITIAL_BACKOFF = Duration.ofSeconds(5);

  private static final int MAX_DOUBLINGS = 5;

  /** A helper that was late so often in a row does not count as one. */
  private static final int MAX_LATE_ROUNDS = 3;

  private final int maxHelpers;
  private final Map<String, Helper> helpers = new HashMap<>();

  private record Helper(boolean ready, long lastSeenAt, int lateRounds, long pausedUntil) {
    boolean isPresent(long now) {
      return now - lastSeenAt < SILENCE_TIMEOUT.toNanos() && lateRounds < MAX_LATE_ROUNDS;
    }

    boolean canTrain(long now) {
      return ready && now - lastSeenAt < SILENCE_TIMEOUT.toNanos() && now >= pausedUntil;
    }
  }

  /**
   * Creates an empty roster.
   *
   * @param maxHelpers the largest number of helpers that the run can use
   */
  FixedHelperRoster(int maxHelpers) {
    this.maxHelpers = maxHelpers;
  }

  /** Whether the run can use this helper, which has offered its help, beside the earlier ones. */
  boolean needs(String worker, long now) {
    List<String> present =
        helpers.entrySet().stream()
            .filter(entry -> entry.getValue().isPresent(now))
            .sorted(
                Comparator.comparing((Map.Entry<String, Helper> entry) -> !entry.getValue().ready())
                    .thenComparing(Map.Entry::getKey))
            .map(Map.Entry::getKey)
            .limit(maxHelpers)
            .toList();
    return present.contains(worker);
  }

  /** A message has arrived from a helper. */
  void markSeen(String worker, boolean ready, long now) {
    Helper known = helpers.getOrDefault(worker, new Helper(false, now, 0, now));
    helpers.put(worker, new Helper(ready, now, known.lateRounds(), known.pausedUntil()));
  }

  /** A helper has delivered a share in time. */
  void markOnTime(String worker, long now) {
    helpers.put(worker, new Helper(true, now, 0, now));
  }

  /** A helper has not delivered its share in time. */
  void markLate(String worker, long now) {
    helpers.computeIfPresent(
        worker,
        (id, known) -> {
          long backoffNanos =
              INITIAL_BACKOFF.toNanos() << Math.min(known.lateRounds(), MAX_DOUBLINGS);
          return new Helper(
              known.ready(), known.lastSeenAt(), known.lateRounds() + 1, now + backoffNanos);
        });
  }

  /** A helper has left in an orderly way, so nobody waits for it. */
  void remove(String worker) {
    helpers.remove(worker);
  }

  /** The helpers that can learn a share now, the most reliable first. */
  List<String> readyHelpers(long now) {
    return helpers.entrySet().stream()
        .filter(entry -> entry.getValue().canTrain(now))
        .sorted(
            Comparator.comparing((Map.Entry<String, Helper> entry) -> entry.getValue().lateRounds())
                .thenComparing(Map.Entry::getKey))
        .map(Map.Entry::getKey)
        .toList();
  }
}
