package io.trainyard.data.item;

import java.util.List;

/** A split held in memory as raw chunks and shuffled as a whole. Immutable. */
public final class InMemorySplitData implements SplitData, ItemSelector {
  private final List<Chunk> chunks;
  private final int itemsPerChunk;
  private final int items;

  /**
   * @param chunks in order; all except the last hold the same number of items
   */
  public InMemorySplitData(List<Chunk> chunks) {
    this.chunks = List.copyOf(chunks);
    this.itemsPerChunk = chunks.isEmpty() ? 1 : chunks.get(0).items();
    for (int i = 0; i < chunks.size() - 1; i++) {
      if (chunks.get(i).items() != itemsPerChunk) {
        throw new CorruptChunkException(
            "chunk " + i + " has another size than the first, but is not the last");
      }
    }
    this.items = Math.toIntExact(chunks.stream().mapToLong(Chunk::items).sum());
  }

  @Override
  public long items() {
    return items;
  }

  @Override
  public BatchLoader shuffled(long seed, int epoch) {
    return InMemoryBatchLoader.shuffled(items, this::add, seed, epoch);
  }

  @Override
  public BatchLoader inOrder() {
    return InMemoryBatchLoader.inOrder(items, this::add);
  }

  @Override
  public int partSize() {
    return itemsPerChunk;
  }

  @Override
  public BatchLoader select(int[] indices) {
    return InMemoryBatchLoader.selected(indices, this::add);
  }

  void add(Batch batch, int index) {
    batch.addLater(chunks.get(index / itemsPerChunk), index % itemsPerChunk);
  }

  double[] label(int index) {
    return chunks.get(index / itemsPerChunk).labelOf(index % itemsPerChunk);
  }
}
