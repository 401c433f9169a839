package io.trainyard.engine.train;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.WorkerCountChange;
import io.trainyard.contract.score.Score;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.trees.BlendedTrees;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.targets.HeldOutPrediction;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The way in which a training ended: it finished, was stopped, or diverged. */
public sealed interface TrainingOutcome {
  /** Returns the number of completed iterations. */
  long iteration();

  /** Frees the networks' native memory. Neither they nor the training can be used afterwards. */
  default void release() {}

  /**
   * The training has run all its epochs or has stopped early, and its model is tested.
   *
   * @param networks one network for each fold; the model averages their outputs
   * @param epochs the number of epochs trained
   * @param trainLoss the mean loss of the last epoch
   * @param validation the result after the last epoch; empty without a validation split
   * @param best the epoch whose parameters the network has; empty if the job keeps the last
   *     network. With folds, it has the mean of their best epochs and their out-of-fold score
   * @param newestEpoch the last epoch that has changed any of the networks
   * @param itemsPerSecond the training throughput over all epochs and attempts
   * @param hyperparameters the final values, with all steering
   * @param workers each change of the number of workers; empty if it was always one
   * @param phaseTimes the times of this attempt, without loading the dataset and saving the model
   * @param heldOut the predictions for the validation and test items, and with folds also for the
   *     training items; only a {@link io.trainyard.engine.train.folds.HeldOutSample} of many items
   * @param trees the trees beside each network; an empty list means that no network has any
   */
  record Finished(
      List<Network> networks,
      int epochs,
      long iteration,
      double trainLoss,
      Optional<EvaluationResult> validation,
      Optional<BestEpoch> best,
      int newestEpoch,
      EvaluationResult test,
      double itemsPerSecond,
      Hyperparameters hyperparameters,
      List<WorkerCountChange> workers,
      PhaseTimes phaseTimes,
      List<HeldOutPrediction> heldOut,
      List<BlendedTrees> trees)
      implements TrainingOutcome {
    public Finished {
      networks = List.copyOf(networks);
      workers = List.copyOf(workers);
      heldOut = List.copyOf(heldOut);
      trees = trees.isEmpty() ? Collections.nCopies(networks.size(), BlendedTrees.NONE) : trees;
    }

    /** Returns this outcome with trees, the results of the blend, and the trees' training time. */
    public Finished withTrees(
        List<BlendedTrees> added,
        Optional<EvaluationResult> validated,
        EvaluationResult tested,
        List<HeldOutPrediction> newHeldOut,
        double seconds) {
      PhaseTimes times = phaseTimes;
      return new Finished(
          networks,
          epochs,
          iteration,
          trainLoss,
          validated,
          best.flatMap(old -> validated.map(now -> BestEpoch.of(old.epoch(), now))),
          newestEpoch,
          tested,
          itemsPerSecond,
          hyperparameters,
          workers,
          new PhaseTimes(
              times.load(), times.train() + seconds, times.validate(), times.test(), times.save()),
          newHeldOut,
          added);
    }

    /** Returns this outcome as it is on other held-out items. */
    public Finished withTest(EvaluationResult tested, List<HeldOutPrediction> newHeldOut) {
      return new Finished(
          networks,
          epochs,
          iteration,
          trainLoss,
          validation,
          best,
          newestEpoch,
          tested,
          itemsPerSecond,
          hyperparameters,
          workers,
          phaseTimes,
          newHeldOut,
          trees);
    }

    /** Returns this outcome's history with the networks and results of another training. */
    public Finished withModelOf(Finished other) {
      return new Finished(
          other.networks,
          epochs,
          iteration,
          trainLoss,
          other.validation,
          Optional.empty(),
          epochs,
          other.test,
          itemsPerSecond,
          hyperparameters,
          workers,
          phaseTimes,
          other.heldOut,
          other.trees);
    }

    /** Returns the only network, or that of the first fold. */
    public Network network() {
      return networks.get(0);
    }

    /** Returns the validation score of the model's epoch, or null without a validation split. */
    public @Nullable Score validationScore() {
      return best.map(BestEpoch::score)
          .or(() -> validation.map(EvaluationResult::score))
          .orElse(null);
    }

    /** Returns the {@link EvaluationResult#margin()} of the model's epoch. */
    public @Nullable Double margin() {
      return best.map(BestEpoch::margin)
          .or(() -> validation.map(EvaluationResult::margin))
          .orElse(test.margin());
    }

    @Override
    public void release() {
      networks.forEach(Network::release);
    }
  }

  /** The stop signal ended the training; its state can be copied to resume from this step. */
  record Stopped(RunningTraining training) implements TrainingOutcome {
    @Override
    public long iteration() {
      return training.progress().iteration();
    }

    @Override
    public void release() {
      training.release();
    }
  }

  /**
   * The loss became NaN or infinite, or has exploded, so further training would be useless.
   *
   * @param learningRate the last rate that the user set, before the schedule scales it
   * @param kept the last good network; empty if the training diverged from its start
   */
  record Diverged(long iteration, double loss, double learningRate, Optional<KeptNetwork> kept)
      implements TrainingOutcome {
    /**
     * Repeats the outcome for a training that resumes from its kept network. That happens if a
     * worker dies after it has stored this network, and before the run is marked as failed.
     */
    public static Diverged again(
        TrainingProgress.Divergence cause, double rate, TrainingSnapshot kept) {
      return new Diverged(
          cause.iteration(),
          Double.parseDouble(cause.loss()),
          rate,
          Optional.of(new KeptNetwork(kept, cause.keptIteration())));
    }

    @Override
    public void release() {
      kept.ifPresent(network -> network.state().network().release());
    }
  }

  /**
   * The best network of a training that has diverged.
   *
   * @param state the state from which a new training can continue with the next epoch
   * @param iteration the iteration after which the network had these parameters
   */
  record KeptNetwork(TrainingSnapshot state, long iteration) {}
}
