package io.trainyard.node.dataset.loading;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.data.item.SplitData;
import io.trainyard.data.item.StreamedSplitData;

/**
 * A dataset that is ready for training.
 *
 * @param reads keeps counting while a dataset is streamed
 */
public record LoadedDataset(
    DatasetManifest manifest,
    SplitData training,
    SplitData validation,
    SplitData test,
    ChunkReadCounts reads) {

  /** Whether chunks are read during training, because the dataset exceeds the memory limit. */
  public boolean streamed() {
    return training instanceof StreamedSplitData;
  }
}
