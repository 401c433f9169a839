package io.trainyard.node.helper.adaptive;

import io.trainyard.data.item.parts.PartStore;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.node.helper.HelpStoppedException;
import io.trainyard.node.helper.RunToHelp;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * The data of a run as a helper has opened it, and how to build a network for it.
 *
 * @param items the number of training items, of which it may hold only a few
 * @param predictor replaces the network's own predictions of the held items, if present
 * @param close frees the data
 */
public record PartDataset(
    NetworkLayout layout,
    long items,
    PartStore store,
    Network.Factory networks,
    Optional<Function<Network, Predictor>> predictor,
    Runnable close) {

  /** Predicts items with the network's current parameters. */
  @FunctionalInterface
  public interface Predictor {
    /** Returns the outputs for consecutive items, in the shape (item, output). */
    float[] predict(int first, int count) throws IOException;
  }

  /**
   * Opens the data of a run, and throws a {@link HelpStoppedException} if it is stopped meanwhile.
   */
  @FunctionalInterface
  public interface Loader {
    PartDataset open(RunToHelp run, int partSize, BooleanSupplier stopped);
  }
}
