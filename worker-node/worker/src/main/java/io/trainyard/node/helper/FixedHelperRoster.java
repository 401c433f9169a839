package io.trainyard.node.helper;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The helpers of {@link FixedHelperCoordinator}, as known from their messages. After a late result,
 * a helper gets no shard until its backoff is over. Unlike a released adaptive helper, it stays in
 * the roster and need not be recruited again. Times are monotonic nanoseconds. Not thread-safe.
 */
final class FixedHelperRoster {
  /** A helper that has sent nothing for this long counts as lost. */
  static final Duration SILENCE_TIMEOUT = Duration.ofSeconds(5);

  /** A late helper gets no shard for this long. The time doubles with each late round in a row. */
  private static final Duration INITIAL_BACKOFF = Duration.ofSeconds(5);

  private static final int MAX_DOUBLINGS = 5;

  /**
   * After this many late rounds in a row, another worker may be recruited in the helper's place.
   */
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

  FixedHelperRoster(int maxHelpers) {
    this.maxHelpers = maxHelpers;
  }

  /**
   * Returns whether this worker is among the helpers that the run can use. Those that have loaded
   * the dataset come first.
   */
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

  void markSeen(String worker, boolean ready, long now) {
    Helper known = helpers.getOrDefault(worker, new Helper(false, now, 0, now));
    helpers.put(worker, new Helper(ready, now, known.lateRounds(), known.pausedUntil()));
  }

  void markOnTime(String worker, long now) {
    helpers.put(worker, new Helper(true, now, 0, now));
  }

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

  void remove(String worker) {
    helpers.remove(worker);
  }

  /** Returns the helpers that can train a shard now, the most reliable first. */
  List<String> readyHelpers(long now) {
    return helpers.entrySet().stream()
        .filter(entry -> entry.getValue().canTrain(now))
        .sorted(
            Comparator.comparingInt(
                    (Map.Entry<String, Helper> entry) -> entry.getValue().lateRounds())
                .thenComparing(Map.Entry::getKey))
        .map(Map.Entry::getKey)
        .toList();
  }
}
