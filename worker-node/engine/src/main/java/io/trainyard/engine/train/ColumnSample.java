package io.trainyard.engine.train;

import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemStream;
import io.trainyard.data.item.SplitData;
import io.trainyard.engine.model.Network;
import java.io.IOException;

/**
 * Shows a new network how the columns of its training items are distributed. The sample depends
 * only on the seed, so all workers of a run start from the same parameters.
 */
public final class ColumnSample {
  private static final int MOST_ITEMS = 4096;

  /** 16 MB. */
  private static final int MOST_NUMBERS = 4 << 20;

  private ColumnSample() {}

  public static void showTo(Network network, SplitData training) throws IOException {
    int fitting = Math.max(1, MOST_NUMBERS / network.layout().itemShape().size());
    Batch sample =
        network.newBatch((int) Math.min(training.items(), Math.min(MOST_ITEMS, fitting)));
    try (ItemStream items = training.shuffled(network.hyperparameters().seed(), 1)) {
      items.next(sample);
    }
    network.fitColumns(sample);
  }
}
