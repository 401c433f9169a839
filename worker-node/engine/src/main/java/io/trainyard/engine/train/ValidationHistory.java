package io.trainyard.engine.train;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.ModelType;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.targets.EvaluationResult;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the best epoch of a training and, if the best network becomes the model, its
 * parameters. Decides when the training stops early. Used by the learning thread.
 */
final class ValidationHistory {
  private final long patience;
  private final boolean keepsBest;
  private Optional<BestEpoch> best;
  private @Nullable Integer lastImprovement;
  private @Nullable FloatArray bestParameters;

  /** Continues the history of the state from which the training starts. */
  ValidationHistory(TrainingJob job) {
    ModelType model = job.layout().model();
    this.patience = job.hyperparameters().get(HyperparameterCatalog.PATIENCE, model);
    String keep = job.hyperparameters().get(HyperparameterCatalog.KEEP, model);
    this.keepsBest = keep.equals("best") || (keep.equals("auto") && patience > 0);
    Optional<TrainingSnapshot> from = job.resumeFrom();
    this.lastImprovement = from.map(state -> state.progress().lastImprovement()).orElse(null);
    this.bestParameters =
        keepsBest ? from.map(TrainingSnapshot::bestParameters).orElse(null) : null;
    // The best epoch of another training does not count, because its network is not available.
    this.best =
        keepsBest && bestParameters == null
            ? Optional.empty()
            : from.flatMap(state -> state.progress().best());
  }

  /** Must be called after each validation, before the network learns more. */
  void add(int epoch, EvaluationResult result, Network network) {
    if (patience > 0
        && (lastImprovement == null
            || best.map(before -> result.score().isBetterThan(before.score())).orElse(true))) {
      lastImprovement = epoch;
    }
    BestEpoch now = BestEpoch.better(best, epoch, result);
    if (keepsBest && now.epoch() == epoch) {
      bestParameters = network.copyParameters();
    }
    best = Optional.of(now);
  }

  /** Whether the training stops after this epoch, even if more are planned. */
  boolean isPatienceUsedUp(int epochsDone) {
    return lastImprovement != null && epochsDone - lastImprovement >= patience;
  }

  Optional<BestEpoch> best() {
    return best;
  }

  /** The epoch whose network becomes the model; empty if it is simply the last one. */
  Optional<BestEpoch> kept() {
    return bestParameters == null ? Optional.empty() : best;
  }

  /** The epoch in which the score has last improved; null without patience. */
  @Nullable Integer lastImprovement() {
    return lastImprovement;
  }

  /** The parameters after the best epoch; null if the last network becomes the model. */
  @Nullable FloatArray bestParameters() {
    return bestParameters;
  }
}
