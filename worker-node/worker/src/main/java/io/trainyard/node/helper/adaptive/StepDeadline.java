package io.trainyard.node.helper.adaptive;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decides how long a large step waits for the gradients of its helpers. The deadline follows from
 * the time that the faster half has taken, so it suits any link, and nobody waits for a computer
 * that has failed. Times are monotonic nanoseconds. Not thread-safe.
 */
final class StepDeadline {
  private static final double PATIENCE = 1.4;

  private final long began;
  private final Map<String, Integer> awaited = new HashMap<>();
  private int arrivedItems;
  private @Nullable Long deadline;

  StepDeadline(long began) {
    this.began = began;
  }

  void expect(String worker, int items) {
    awaited.put(worker, items);
  }

  /** Returns false if the result belongs to an earlier step. */
  boolean arrived(String worker, long now) {
    Integer items = awaited.remove(worker);
    arrivedItems += items == null ? 0 : items;
    if (deadline == null && arrivedItems >= awaited.values().stream().mapToInt(n -> n).sum()) {
      deadline = began + Math.round(PATIENCE * (now - began));
    }
    return items != null;
  }

  void forget(String worker) {
    awaited.remove(worker);
  }

  boolean isOver(long now) {
    return awaited.isEmpty() || (deadline != null && now - deadline >= 0);
  }

  /** Until half of the items have arrived, the owner computes instead of waiting. */
  Duration timeToWait(long now) {
    return deadline == null || isOver(now) ? Duration.ZERO : Duration.ofNanos(deadline - now);
  }
}
