package io.trainyard.engine.train;

import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.IndexedItems;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.PrimitiveIterator;

/** Creates splits in memory from chunks, like a real run. */
final class ChunkedSplits {
  private ChunkedSplits() {}

  static InMemorySplitData inMemory(IndexedItems source, PrimitiveIterator.OfLong indices)
      throws IOException {
    ChunkCodec codec =
        ChunkCodec.of(source.itemShape(), source.format(), source.texts(), source.labelCodec());
    List<Chunk> chunks = new ArrayList<>();
    codec.pack(source, indices, (raw, items) -> chunks.add(codec.unpack(raw)));
    return new InMemorySplitData(chunks);
  }
}
