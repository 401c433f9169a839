package io.trainyard.engine.train;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.score.Score;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.targets.StoredScore;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The epoch with the best score on the validation split; the lower loss breaks a tie.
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

  public static BestEpoch better(Optional<BestEpoch> before, int epoch, EvaluationResult result) {
    BestEpoch now = new BestEpoch(epoch, result.score(), result.loss(), result.margin());
    return before.filter(best -> !now.isBetterThan(best)).orElse(now);
  }

  private boolean isBetterThan(BestEpoch other) {
    return score.isBetterThan(other.score) || (score.equals(other.score) && loss < other.loss);
  }
}
