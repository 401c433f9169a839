package io.trainyard.engine.targets;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.score.NumberErrors;
import io.trainyard.contract.score.Score;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of evaluating a network on a split. The loss is the mean over its items; the confusion
 * matrix counts items by [actual class][predicted class].
 *
 * @param errors null for classes
 * @param margin nine in ten answers are at most so far from their targets; null for classes
 */
public record EvaluationResult(
    long items,
    @StoredScore Score score,
    double loss,
    List<List<Integer>> confusion,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable NumberErrors errors,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Double margin) {
  public EvaluationResult {
    if (items < 0 || score == null) {
      throw new IllegalArgumentException(items + " items with " + score);
    }
    confusion = confusion.stream().map(List::copyOf).toList();
  }

  /** The same without the confusion matrix and the errors of numbers. */
  public EvaluationResult withoutDetails() {
    return new EvaluationResult(items, score, loss, List.of(), null, margin);
  }

  /** Whether the loss is NaN or infinite. */
  public boolean hasDiverged() {
    return !Double.isFinite(loss);
  }
}
