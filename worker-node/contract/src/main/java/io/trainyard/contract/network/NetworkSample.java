package io.trainyard.contract.network;

import java.util.List;

/**
 * The statistics of a network's layers at one iteration, from the input to the output.
 *
 * @param iteration counted as in the run's metrics
 */
public record NetworkSample(long iteration, List<LayerStatistics> layers) {
  public NetworkSample {
    layers = List.copyOf(layers);
  }
}
