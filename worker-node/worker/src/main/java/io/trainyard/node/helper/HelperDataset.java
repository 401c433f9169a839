package io.trainyard.node.helper;

import io.trainyard.data.item.SplitData;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkLayout;
import java.util.function.BooleanSupplier;

/**
 * The data of a run with {@code --workers} that a helper has loaded, and how to build a network for
 * it.
 *
 * @param close frees the data
 */
public record HelperDataset(
    NetworkLayout layout, SplitData training, Network.Factory networks, Runnable close) {

  /**
   * Loads the data for a run, and throws a {@link HelpStoppedException} if it is stopped meanwhile.
   */
  @FunctionalInterface
  public interface Loader {
    HelperDataset load(RunToHelp run, int shuffleWindow, BooleanSupplier stopped);
  }
}
