package io.trainyard.engine.targets;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.score.NumberErrors;
import io.trainyard.contract.score.Score;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of evaluating a network on a split. Checkpoints store it under these names.
 *
 * @param loss the mean loss of the items
 * @param confusion the confusion matrix, indexed by [actual class][predicted class]
 * @param errors the regression metrics; null for other targets
 * @param margin the half-width of the 90 % prediction interval, on the scale of {@link
 *     RegressionLoss#residual}; null for other targets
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

  /** Returns a copy without the confusion matrix and the regression metrics. */
  public EvaluationResult withoutDetails() {
    return new EvaluationResult(items, score, loss, List.of(), null, margin);
  }

  /** Returns whether the loss is NaN or infinite. */
  public boolean hasDiverged() {
    return !Double.isFinite(loss);
  }
}
