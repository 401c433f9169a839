package io.trainyard.node.helper;

import io.trainyard.data.item.SplitData;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkLayout;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * The data of a run that a helper has loaded, and how to build a network for it.
 *
 * @param predictor replaces the network's own predictions of training items, if present
 * @param close frees the data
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

  /**
   * Loads the data for a run, and throws a {@link HelpStoppedException} if it is stopped meanwhile.
   */
  @FunctionalInterface
  public interface Loader {
    HelperDataset load(RunToHelp run, int shuffleWindow, BooleanSupplier stopped);
  }
}
