package io.trainyard.engine.train;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.targets.Target;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the best epoch of a training and, if the best network becomes the model, its
 * parameters. Decides when the training stops early. Used by the learning thread.
 */
public final class EarlyStoppingMonitor {
  private final long patience;
  private final Target target;
  private final @Nullable Network networkToCopy;
  private Optional<BestEpoch> best;
  private @Nullable Integer lastImprovement;
  private @Nullable FloatArray bestParameters;

  /**
   * Continues the history of the state from which the training starts.
   *
   * @param network null if only the scores are to be remembered
   */
  public EarlyStoppingMonitor(TrainingJob job, @Nullable Network network) {
    this.patience = job.hyperparameters().get(HyperparameterCatalog.PATIENCE, job.layout().model());
    this.target = job.layout().target();
    boolean keepsBest = network != null && job.keepsBest();
    this.networkToCopy = keepsBest ? network : null;
    Optional<TrainingSnapshot> from = job.resumeFrom();
    this.lastImprovement = from.map(state -> state.progress().lastImprovement()).orElse(null);
    this.bestParameters =
        keepsBest ? from.map(TrainingSnapshot::bestParameters).orElse(null) : null;
    // A best epoch does not count if its network is not available.
    this.best =
        keepsBest && bestParameters == null
            ? Optional.empty()
            : from.flatMap(state -> state.progress().best());
  }

  /** Must be called after each validation, before the network learns more. */
  void add(int epoch, EvaluationResult result) {
    if (patience > 0
        && (lastImprovement == null
            || best.map(previous -> previous.isBeatenBy(result, target)).orElse(true))) {
      lastImprovement = epoch;
    }
    offer(epoch, result);
  }

  /** Keeps the network if it is the best so far. Does not use up any patience. */
  void offer(int epoch, EvaluationResult result) {
    BestEpoch newBest = BestEpoch.better(best, epoch, result, target);
    if (networkToCopy != null && newBest.epoch() == epoch) {
      bestParameters = networkToCopy.copyParameters();
    }
    best = Optional.of(newBest);
  }

  boolean canStopEarly() {
    return patience > 0;
  }

  /** Whether the training stops after this epoch, even if more are planned. */
  boolean isPatienceUsedUp(int epochsDone) {
    return lastImprovement != null && epochsDone - lastImprovement >= patience;
  }

  /** The first epoch after which the training can stop early; empty without patience. */
  public OptionalLong earliestStop(int epochsDone) {
    long improvement = lastImprovement == null ? epochsDone + 1 : lastImprovement;
    return patience == 0 ? OptionalLong.empty() : OptionalLong.of(improvement + patience);
  }

  Optional<BestEpoch> best() {
    return best;
  }

  /** The epoch whose network becomes the model; empty if it is simply the last one. */
  Optional<BestEpoch> modelEpoch() {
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
