package io.trainyard.engine.targets;

import io.trainyard.contract.score.Score;
import java.util.List;

/**
 * The result of evaluating a network on a split. The loss is the mean over its items; the confusion
 * matrix counts items by [actual class][predicted class].
 */
public record EvaluationResult(
    long items, @StoredScore Score score, double loss, List<List<Integer>> confusion) {
  public EvaluationResult {
    if (items < 0 || score == null) {
      throw new IllegalArgumentException(items + " items with " + score);
    }
    confusion = confusion.stream().map(List::copyOf).toList();
  }

  /** Whether the loss is NaN or infinite. */
  public boolean hasDiverged() {
    return !Double.isFinite(loss);
  }
}
