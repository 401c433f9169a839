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
 * Early stopping: ends a training when the validation score has not improved for {@code patience}
 * epochs, unless the patience is 0. It also remembers the best epoch, and copies its parameters if
 * they are to become the model. Not thread-safe.
 */
public final class EarlyStoppingMonitor {
  private final long patience;
  private final Target target;
  private final @Nullable Network networkToCopy;
  private Optional<BestEpoch> best;
  private @Nullable Integer lastImprovement;
  private @Nullable FloatArray bestParameters;

  /**
   * Starts with the best epoch of the job's checkpoint, if there is one.
   *
   * @param network the network whose best parameters are copied; null to remember only the scores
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
    // A best epoch without its parameters could not become the model, so it is forgotten.
    this.best =
        keepsBest && bestParameters == null
            ? Optional.empty()
            : from.flatMap(state -> state.progress().best());
  }

  /** Must be called after each validation, before the next training step. */
  void add(int epoch, EvaluationResult result) {
    if (patience > 0
        && (lastImprovement == null
            || best.map(previous -> previous.isBeatenBy(result, target)).orElse(true))) {
      lastImprovement = epoch;
    }
    offer(epoch, result);
  }

  /** Remembers the network if it is the best so far, without using up any patience. */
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

  /** Returns whether the training stops after this epoch, even if more are planned. */
  boolean isPatienceUsedUp(int epochsDone) {
    return lastImprovement != null && epochsDone - lastImprovement >= patience;
  }

  /** Returns the first epoch after which the training can stop early, or empty if it never can. */
  public OptionalLong earliestStop(int epochsDone) {
    long improvement = lastImprovement == null ? epochsDone + 1 : lastImprovement;
    return patience == 0 ? OptionalLong.empty() : OptionalLong.of(improvement + patience);
  }

  Optional<BestEpoch> best() {
    return best;
  }

  /** Returns the best epoch if its network becomes the model, or empty if the last network does. */
  Optional<BestEpoch> modelEpoch() {
    return bestParameters == null ? Optional.empty() : best;
  }

  /** Returns the epoch in which the score last improved, or null without early stopping. */
  @Nullable Integer lastImprovement() {
    return lastImprovement;
  }

  /** Returns the best epoch's parameters, or null if the last network becomes the model. */
  @Nullable FloatArray bestParameters() {
    return bestParameters;
  }
}
