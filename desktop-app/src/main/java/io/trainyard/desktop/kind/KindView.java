package io.trainyard.desktop.kind;

import io.trainyard.client.DatasetsClient;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Optional;

/** How the window shows the datasets of one kind of data. Its models have {@link ModelItems}. */
public interface KindView {
  /**
   * Says what one item consists of, such as "28 × 28".
   *
   * @param shape as in the manifest
   */
  String describeItem(Translations texts, List<Integer> shape, int textColumns);

  /** Loads some items to show. Blocks. */
  SampleList samples(DatasetsClient client, DatasetView dataset);

  /** Empty for an item of another kind, and for one that is shown as a row of cells. */
  Optional<ItemDrawing> drawing(ItemSample item);

  /** Whether the settings that vary the training items apply. */
  boolean offersAugmentation();

  /** Whether an encoder with this input can read the items of the dataset. */
  boolean suits(Encoder.Input input, DatasetView dataset);
}
