package io.trainyard.data.item;

import java.util.function.IntFunction;

/** Items that can be read in any order. */
@FunctionalInterface
public interface ItemSelector {
  /** Returns the items with these indices, in this order. */
  BatchLoader select(int[] indices);

  /** Selects from chunks that have so many items each, except for the last one of a split. */
  static ItemSelector ofChunks(IntFunction<Chunk> chunks, int itemsPerChunk) {
    return indices ->
        InMemoryBatchLoader.selected(
            indices,
            (batch, index) ->
                batch.addLater(chunks.apply(index / itemsPerChunk), index % itemsPerChunk));
  }
}
