package io.trainyard.node.helper;

import io.trainyard.data.item.SplitData;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkLayout;
import java.util.function.BooleanSupplier;

/** What a helper needs to know of a run's dataset. */
public record HelperDatasetInfo(
    NetworkLayout layout, SplitData training, Network.Factory networks, Runnable release) {
  public HelperDatasetInfo(NetworkLayout layout, SplitData training) {
    this(layout, training, Network::initialise, () -> {});
  }

  /** Loads the data for a run; throws a {@link HelpStoppedException} if stopped meanwhile. */
  @FunctionalInterface
  public interface Loader {
    HelperDatasetInfo load(RunToHelp run, int window, BooleanSupplier stopped);
  }
}
