package io.trainyard.node.helper.adaptive;

import io.trainyard.engine.train.adaptive.ScalingRules;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the gradient of one large step is complete. The deadline follows from the time that
 * the faster half of the helpers has taken, so it suits any link, and nobody waits long for a
 * computer that has failed. Times are monotonic nanoseconds. Not thread-safe.
 */
final class LargeStep {
  private static final double PATIENCE = 0.4;

  /** The time of a step may include a pause of the run. */
  private static final long MAX_WAIT_NANOS = Duration.ofSeconds(2).toNanos();

  /** The owner looks for results after each batch, so its further batches are small. */
  private static final int PIECES_OF_BATCH = 4;

  private final ScalingRules rules;
  private final long began;
  private final Map<String, Integer> awaited = new HashMap<>();
  private int arrivedItems;
  private int ownItemsLeft;
  private @Nullable Long deadline;

  LargeStep(ScalingRules rules, int ownItems, long began) {
    this.rules = rules;
    this.ownItemsLeft = ownItems;
    this.began = began;
  }

  /** The owner computes its share, and then goes on until the step is complete. */
  int nextOwnItems() {
    int items = Math.clamp(ownItemsLeft, rules.batchSize() / PIECES_OF_BATCH, rules.batchSize());
    ownItemsLeft -= items;
    return items;
  }

  void expect(String worker, int items) {
    awaited.put(worker, items);
  }

  /** Returns false if the result belongs to an earlier step. */
  boolean arrived(String worker, long now) {
    Integer items = awaited.remove(worker);
    arrivedItems += items == null ? 0 : items;
    if (deadline == null && arrivedItems >= awaited.values().stream().mapToInt(n -> n).sum()) {
      deadline = now + Math.min(MAX_WAIT_NANOS, Math.round(PATIENCE * (now - began)));
    }
    return items != null;
  }

  void forget(String worker) {
    awaited.remove(worker);
  }

  /** If most helpers are lost, there is no deadline, and the owner fills the step by itself. */
  boolean isComplete(int items, long now) {
    return (isOver(now) && items >= rules.batchSize()) || items >= 3 * rules.largeStepItems() / 2;
  }

  private boolean isOver(long now) {
    return awaited.isEmpty() || (deadline != null && now - deadline >= 0);
  }

  /** Until half of the items have arrived, the owner computes instead of waiting. */
  Duration timeToWait(long now) {
    return deadline == null || isOver(now) ? Duration.ZERO : Duration.ofNanos(deadline - now);
  }
}
