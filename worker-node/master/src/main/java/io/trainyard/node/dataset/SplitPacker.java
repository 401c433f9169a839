package io.trainyard.node.dataset;

import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.store.blob.BlobRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/** Packs splits in turn and records which chunks belong to each. Used by one thread. */
public final class SplitPacker {
  private final ChunkCodec codec;
  private final ParallelChunkWriter writer;
  private final LongConsumer progress;
  private final List<PackedSplit> packedSplits = new ArrayList<>();
  private long packedItems;

  /**
   * @param progress receives the number of packed items after each chunk
   */
  public SplitPacker(ChunkCodec codec, ParallelChunkWriter writer, LongConsumer progress) {
    this.codec = codec;
    this.writer = writer;
    this.progress = progress;
  }

  private record PackedSplit(long items, int from, int to) {}

  public void add(IndexedItems source, LongStream order) throws IOException {
    int from = writer.count();
    long items = codec.pack(source, order.iterator(), this::add);
    packedSplits.add(new PackedSplit(items, from, writer.count()));
  }

  private void add(byte[] chunk, int items) {
    writer.add(chunk);
    packedItems += items;
    progress.accept(packedItems);
  }

  /**
   * Returns the splits in the order in which they were added.
   *
   * @param chunks the records of all chunks, in order
   */
  public List<DatasetSplit> splits(List<BlobRecord> chunks) {
    List<String> ids = chunks.stream().map(BlobRecord::id).toList();
    return packedSplits.stream()
        .map(split ->
            new DatasetSplit(split.items(), List.copyOf(ids.subList(split.from(), split.to()))))
        .toList();
  }
}
