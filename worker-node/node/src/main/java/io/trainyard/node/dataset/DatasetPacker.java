package io.trainyard.node.dataset;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.contract.dataset.Feature;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.InterleavedOrder;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitAssignment;
import io.trainyard.node.store.BlobRecord;
import io.trainyard.node.store.BlobStore;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Packs items into chunks and stores them, with a few chunks in memory whatever the size. The
 * result is not visible as a dataset until its manifest is published. Safe for use by any thread.
 */
final class DatasetPacker {
  private final BlobStore blobs;

  DatasetPacker(BlobStore blobs) {
    this.blobs = blobs;
  }

  /** A manifest and the records of its stored chunks, in the order of the manifest. */
  record PackedDataset(DatasetManifest manifest, List<BlobRecord> chunks) {
    PackedDataset {
      chunks = List.copyOf(chunks);
    }

    long rawBytes() {
      return chunks.stream().mapToLong(BlobRecord::rawBytes).sum();
    }

    long storedBytes() {
      return chunks.stream().mapToLong(BlobRecord::storedBytes).sum();
    }

    boolean underReplicated() {
      return chunks.stream().anyMatch(BlobRecord::underReplicated);
    }
  }

  /**
   * Packs and stores the items. Returns when no write is in flight any more.
   *
   * @param stored receives the ids of the stored chunks, even after a failure
   */
  PackedDataset store(
      NewDatasetItems input, Collection<String> stored, StoreProgressListener progress)
      throws IOException {
    ParallelChunkWriter writer = new ParallelChunkWriter(blobs);
    try {
      return store(input, writer, progress);
    } finally {
      writer.close();
      stored.addAll(writer.storedIds());
    }
  }

  /** Stores chunks of another cluster without packing them again. Otherwise like {@link #store}. */
  PackedDataset copyChunks(
      ImportableDataset dataset, Collection<String> stored, StoreProgressListener progress)
      throws IOException {
    ParallelChunkWriter writer = new ParallelChunkWriter(blobs);
    List<String> chunks =
        ChunkGarbageCollector.chunkIds(dataset.manifest()).stream().distinct().toList();
    try {
      for (String chunk : chunks) {
        writer.add(dataset.chunks().read(chunk));
        progress.stored(writer.count(), chunks.size());
      }
      return new PackedDataset(dataset.manifest(), writer.awaitAll());
    } finally {
      writer.close();
      stored.addAll(writer.storedIds());
    }
  }

  private static PackedDataset store(
      NewDatasetItems input, ParallelChunkWriter writer, StoreProgressListener progress)
      throws IOException {
    IndexedItems items = input.training();
    SplitAssignment splits =
        input.test().isPresent()
            ? SplitAssignment.withValidation(items.items())
            : SplitAssignment.withValidationAndTest(items.items(), items.classes(), items::label);
    long all =
        items.items()
            + input.validation().map(IndexedItems::items).orElse(0L)
            + input.test().map(IndexedItems::items).orElse(0L);
    ChunkCodec codec =
        new ChunkCodec(items.itemShape(), items.format(), items.texts(), items.classes());
    SplitPacker packer = new SplitPacker(codec, writer, packed -> progress.stored(packed, all));
    if (input.validation().isPresent()) {
      packer.add(items, trainingIndices(input, splits));
      packer.add(input.validation().get(), interleaved(input.validation().get().items()));
    } else {
      packer.add(items, splits.indices(Split.TRAINING));
      packer.add(items, splits.indices(Split.VALIDATION));
    }
    if (input.test().isPresent()) {
      packer.add(input.test().get(), interleaved(input.test().get().items()));
    } else {
      packer.add(items, splits.indices(Split.TEST));
    }
    return toPackedDataset(input, packer, writer.awaitAll());
  }

  /** With a validation split of its own, only test items are held out of the training items. */
  private static LongStream trainingIndices(NewDatasetItems input, SplitAssignment splits) {
    return interleaved(input.training().items())
        .filter(index -> input.test().isPresent() || splits.splitOf(index) != Split.TEST);
  }

  private static LongStream interleaved(long items) {
    InterleavedOrder order = new InterleavedOrder(items);
    return LongStream.range(0, items).map(order::indexAt);
  }

  private static PackedDataset toPackedDataset(
      NewDatasetItems input, SplitPacker packer, List<BlobRecord> chunks) {
    List<DatasetSplit> splits = packer.splits(chunks);
    List<Feature> features = input.features();
    boolean pictures = features.isEmpty();
    return new PackedDataset(
        new DatasetManifest(
            input.kind(),
            input.training().itemShape().dimensions(),
            input.training().classes(),
            input.labels(),
            input.synthetic(),
            pictures ? null : input.training().format(),
            pictures ? null : features,
            splits.get(0),
            splits.get(1),
            splits.get(2),
            input.preparation()),
        chunks);
  }
}
