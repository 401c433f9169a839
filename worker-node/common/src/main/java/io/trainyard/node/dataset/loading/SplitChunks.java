package io.trainyard.node.dataset.loading;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.data.item.Split;

/** Where the items of a split are, as far as the manifest tells without reading a chunk. */
public record SplitChunks(DatasetSplit split, int itemsPerChunk) {
  public static SplitChunks of(DatasetManifest manifest, Split which) {
    DatasetSplit split =
        switch (which) {
          case TRAINING -> manifest.training();
          case VALIDATION -> manifest.validation();
          case TEST -> manifest.test();
        };
    return new SplitChunks(split, CachedChunkSource.codecOf(manifest).itemsPerChunk());
  }

  public int items(int chunk) {
    return (int) Math.min(itemsPerChunk, split.items() - (long) chunk * itemsPerChunk);
  }
}
