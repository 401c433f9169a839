package io.trainyard.engine.train;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.score.Score;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.targets.StoredScore;
import io.trainyard.engine.targets.Target;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The epoch with the best validation score. The lower loss breaks a tie. For a regression with a
 * Tweedie loss, the loss alone decides.
 *
 * @param margin the distance from their targets within which 90 % of a regression's predictions
 *     lie; null for classification
 */
public record BestEpoch(
    int epoch,
    @StoredScore Score score,
    double loss,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Double margin) {
  public BestEpoch {
    if (epoch < 1 || score == null || !Double.isFinite(loss)) {
      throw new IllegalArgumentException(
          "epoch " + epoch + " with " + score + " and a loss of " + loss);
    }
  }

  public static BestEpoch of(int epoch, EvaluationResult result) {
    return new BestEpoch(epoch, result.score(), result.loss(), result.margin());
  }

  /** Returns the better of the previous best epoch and the epoch that was just validated. */
  public static BestEpoch better(
      Optional<BestEpoch> previous, int epoch, EvaluationResult result, Target target) {
    return previous
        .filter(best -> !best.isBeatenBy(result, target))
        .filter(best -> !(best.score.equals(result.score()) && result.loss() < best.loss))
        .orElse(of(epoch, result));
  }

  /**
   * Returns whether the result is strictly better, and so resets the patience of early stopping.
   */
  boolean isBeatenBy(EvaluationResult result, Target target) {
    return target.deviance().isPresent()
        ? result.loss() < loss
        : result.score().isBetterThan(score);
  }
}
