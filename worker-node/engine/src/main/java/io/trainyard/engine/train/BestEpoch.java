package io.trainyard.engine.train;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.score.Score;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.targets.StoredScore;
import io.trainyard.engine.targets.Target;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The epoch with the best score on the validation split; the lower loss breaks a tie, and decides
 * alone for expected values.
 *
 * @param margin nine in ten answers are at most so far from their targets; null for classes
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

  public static BestEpoch better(
      Optional<BestEpoch> previous, int epoch, EvaluationResult result, Target target) {
    return previous
        .filter(best -> !best.isBeatenBy(result, target))
        .filter(best -> !(best.score.equals(result.score()) && result.loss() < best.loss))
        .orElse(of(epoch, result));
  }

  /** Whether a result is a step forward, beyond a tie. */
  boolean isBeatenBy(EvaluationResult result, Target target) {
    return target.deviance().isPresent()
        ? result.loss() < loss
        : result.score().isBetterThan(score);
  }
}
