package io.trainyard.node.helper;

import io.trainyard.data.item.SplitData;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkLayout;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * What a helper needs to know of a run's dataset.
 *
 * @param predictor empty if it answers the training items with the network's outputs
 */
public record HelperDataset(
    NetworkLayout layout,
    SplitData training,
    Network.Factory networks,
    Optional<Function<Network, HelperTraining.Predictor>> predictor,
    Runnable close) {
  public HelperDataset(NetworkLayout layout, SplitData training) {
    this(layout, training, Network::initialise, Optional.empty(), () -> {});
  }

  /** Loads the data for a run; throws a {@link HelpStoppedException} if stopped meanwhile. */
  @FunctionalInterface
  public interface Loader {
    HelperDataset load(RunToHelp run, int shuffleWindow, BooleanSupplier stopped);
  }
}
