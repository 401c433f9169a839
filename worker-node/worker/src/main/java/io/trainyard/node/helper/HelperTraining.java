package io.trainyard.node.helper;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.TrainableNetwork;
import io.trainyard.engine.train.PhaseTimer;
import io.trainyard.engine.train.parallel.BatchTrainer;
import io.trainyard.engine.train.parallel.ShardTrainer;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The network and trainer with which a helper works on a run with {@code --workers}.
 *
 * @param close frees their memory and the dataset
 */
public record HelperTraining(TrainableNetwork network, ShardTrainer trainer, Runnable close) {
  /**
   * Prepares the training for a run, and throws a {@link HelpStoppedException} if it is stopped
   * meanwhile.
   */
  @FunctionalInterface
  public interface Loader {
    HelperTraining load(RunToHelp run, int shuffleWindow, BooleanSupplier stopped);
  }

  /** Returns a loader that builds the engine's real network; simulations use other loaders. */
  public static Loader inEngine(HelperDataset.Loader data, LongSupplier nanoTime) {
    return (run, shuffleWindow, stopped) -> {
      Hyperparameters hyperparameters = run.spec().hyperparameters();
      return of(data.load(run, shuffleWindow, stopped), hyperparameters, nanoTime);
    };
  }

  private static HelperTraining of(
      HelperDataset data, Hyperparameters hyperparameters, LongSupplier nanoTime) {
    Network network = data.networks().create(data.layout(), hyperparameters);
    BatchTrainer trainer =
        new BatchTrainer(network, data.training(), hyperparameters, new PhaseTimer(nanoTime));
    return new HelperTraining(
        network,
        trainer,
        () -> {
          trainer.close();
          network.release();
          data.close().run();
        });
  }
}
