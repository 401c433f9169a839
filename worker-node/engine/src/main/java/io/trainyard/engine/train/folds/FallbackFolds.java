package io.trainyard.engine.train.folds;

import io.trainyard.contract.score.Score;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.train.ExplosionDetector;
import io.trainyard.engine.train.ProgressTracker;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.engine.train.TrainingProgress;
import io.trainyard.engine.train.TrainingSnapshot;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The parameters that the user keeps if a fold diverges. They are those of all folds after the
 * segment with the best validation score, or the latest ones before the first validation. Not
 * thread-safe.
 */
final class FallbackFolds {
  private final double baselineLoss;
  private List<FloatArray> parameters = List.of();
  private @Nullable Score score;
  private long iteration;
  private int optimizerStateSize;

  FallbackFolds(TrainingJob job) {
    this.baselineLoss = job.layout().target().baselineLoss();
  }

  void offer(List<FoldState> folds, TrainingProgress run) {
    boolean validated = run.epoch().iterations() == 0;
    Optional<EvaluationResult> validation = run.validation().filter(result -> validated);
    double loss = validation.map(EvaluationResult::loss).orElse(run.epoch().meanLoss());
    Score now = validation.map(EvaluationResult::score).orElse(null);
    boolean better = score == null || (now != null && now.isBetterThan(score));
    if (better && !ExplosionDetector.isFarAbove(baselineLoss, loss)) {
      parameters = folds.stream().map(FoldState::modelParameters).toList();
      optimizerStateSize = folds.stream().mapToInt(fold -> fold.optimizerState().length()).sum();
      score = now;
      iteration = run.iteration();
    }
  }

  /**
   * Returns the fallback with an optimizer state of zeros; keeping the real one would cost twice
   * the parameters' memory.
   */
  Optional<TrainingOutcome.KeptNetwork> afterDivergence(
      ProgressTracker tracker, long divergedIteration, double loss) {
    if (parameters.isEmpty()) {
      return Optional.empty();
    }
    FloatArray all = FloatArray.joined(parameters);
    TrainingProgress end = tracker.afterDivergence(divergedIteration, loss, iteration);
    return Optional.of(
        new TrainingOutcome.KeptNetwork(
            TrainingSnapshot.of(all, FloatArray.zeros(optimizerStateSize), end), iteration));
  }
}
