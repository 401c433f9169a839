package io.trainyard.engine.train;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.WorkerCountChange;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.targets.EvaluationResult;
import java.util.List;
import java.util.Optional;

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
   * @param epochs epochs learned
   * @param trainLoss mean of the last epoch
   * @param validation result after the last epoch; empty without a validation split
   * @param best the epoch after which the network was as it is now; empty if it is simply the last
   * @param imagesPerSecond items learned per second of learning, over all epochs and attempts
   * @param hyperparameters the final values, including all steering
   * @param workers each change of the number of workers; empty if it was always one
   * @param phaseTimes of this attempt; excludes loading the dataset and saving the model, which the
   *     caller does
   */
  record Finished(
      Network network,
      int epochs,
      long iteration,
      double trainLoss,
      Optional<EvaluationResult> validation,
      Optional<BestEpoch> best,
      EvaluationResult test,
      double imagesPerSecond,
      Hyperparameters hyperparameters,
      List<WorkerCountChange> workers,
      PhaseTimes phaseTimes)
      implements TrainingOutcome {
    public Finished {
      workers = List.copyOf(workers);
    }

    @Override
    public void release() {
      network.release();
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
      training.network().release();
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
