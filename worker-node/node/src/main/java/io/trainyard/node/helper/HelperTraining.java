package io.trainyard.node.helper;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.TrainableNetwork;
import io.trainyard.engine.train.PhaseTimer;
import io.trainyard.engine.train.parallel.BatchTrainer;
import io.trainyard.engine.train.parallel.ShardTrainer;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The network and the data with which a helper learns.
 *
 * @param close frees their memory
 */
public record HelperTraining(
    TrainableNetwork network, ShardTrainer trainer, Predictor predictor, Runnable close) {
  /** Answers items with the network as it is. */
  @FunctionalInterface
  public interface Predictor {
    /** The outputs of consecutive items, one after the other. */
    float[] predict(long first, int count) throws IOException;
  }

  /** Prepares the help for a run; throws a {@link HelpStoppedException} if stopped meanwhile. */
  @FunctionalInterface
  public interface Loader {
    HelperTraining load(RunToHelp run, int shuffleWindow, BooleanSupplier stopped);
  }

  /** Learns with the engine. */
  public static Loader inEngine(HelperDataset.Loader data, LongSupplier nanoTime) {
    return (run, shuffleWindow, stopped) -> {
      Hyperparameters hyperparameters = run.spec().hyperparameters();
      hyperparameters.requireKnown();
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
        data.predictor().map(factory -> factory.apply(network)).orElse(trainer::predict),
        () -> {
          trainer.close();
          network.release();
          data.close().run();
        });
  }
}
