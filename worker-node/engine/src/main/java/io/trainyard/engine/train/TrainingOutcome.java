package io.trainyard.engine.train;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.WorkerCountChange;
import io.trainyard.contract.score.Score;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.trees.BlendedTrees;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** How a training ended. */
public sealed interface TrainingOutcome {
  /** Iterations completed, counted over all epochs. */
  long iteration();

  /**
   * Frees the native memory of the network, if the outcome has one, at once. Neither it nor the
   * training can be used afterwards.
   */
  default void release() {}

  /**
   * All epochs are finished, or the training has stopped early.
   *
   * @param networks one for each fold; the model is their mean
   * @param epochs epochs learned
   * @param trainLoss mean of the last epoch
   * @param validation result after the last epoch; empty without a validation split
   * @param best the epoch after which the network was as it is now; empty if it is simply the last.
   *     With folds, the mean of their best epochs, and the score of their held-out answers
   * @param newestEpoch the last epoch that has changed any of the networks
   * @param imagesPerSecond items learned per second of learning, over all epochs and attempts
   * @param hyperparameters the final values, including all steering
   * @param workers each change of the number of workers; empty if it was always one
   * @param phaseTimes of this attempt; excludes loading the dataset and saving the model, which the
   *     caller does
   * @param heldOut answers for the validation and test items, and with folds for the training
   *     items, too; evenly drawn if there are more than 20,000, or more than two million numbers
   * @param trees one for each network; may be given as empty if there are none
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

    /** The same networks with trees that grew in so many seconds, and the results of both. */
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

    /** The course of this training, with the networks and results of another one. */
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

    /** The only network, or that of the first fold. */
    public Network network() {
      return networks.get(0);
    }

    /** Of the network as it is now; null without a validation split. */
    public @Nullable Score validationScore() {
      return best.map(BestEpoch::score)
          .or(() -> validation.map(EvaluationResult::score))
          .orElse(null);
    }

    /** Of the network as it is now, see {@link EvaluationResult#margin()}. */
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
   * The loss became NaN or infinite, or has exploded, so further learning would be useless.
   *
   * @param learningRate the last one that was set, without its schedule
   * @param kept empty if the training diverged from its start
   */
  record Diverged(long iteration, double loss, double learningRate, Optional<KeptNetwork> kept)
      implements TrainingOutcome {
    /**
     * The outcome of a training that is resumed from its kept network: a worker can die after it
     * has stored that, and before the run has failed.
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
   * @param state from which a new training can continue with the next epoch
   * @param iteration after which the network had these parameters
   */
  record KeptNetwork(TrainingSnapshot state, long iteration) {}
}
