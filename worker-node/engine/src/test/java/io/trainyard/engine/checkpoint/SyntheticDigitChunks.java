package io.trainyard.engine.checkpoint;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.ChunkSource;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.SplitData;
import io.trainyard.data.item.StreamedSplitData;
import io.trainyard.data.item.TextSlots;
import io.trainyard.data.synthetic.SyntheticDigits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.LongStream;

/** Synthetic digits in small chunks, in memory or streamed. */
final class SyntheticDigitChunks implements ChunkSource {
  private static final int ITEMS_PER_CHUNK = 20;

  private final List<Chunk> chunks = new ArrayList<>();
  private final int items;

  SyntheticDigitChunks(int items, long seed) {
    this.items = items;
    SyntheticDigits digits = new SyntheticDigits(items, seed);
    ChunkCodec codec =
        ChunkCodec.of(
            digits.itemShape(),
            NumberFormat.BYTE,
            TextSlots.NONE,
            new LabelCodec.ClassIndex(digits.classes()));
    try {
      for (int first = 0; first < items; first += ITEMS_PER_CHUNK) {
        LongStream some = LongStream.range(first, Math.min(items, first + ITEMS_PER_CHUNK));
        codec.pack(digits, some.iterator(), (raw, count) -> chunks.add(codec.unpack(raw)));
      }
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  SplitData inMemory() {
    return new InMemorySplitData(chunks);
  }

  SplitData streamed(Executor fetcher) {
    return new StreamedSplitData(this, items, 3, fetcher, null);
  }

  @Override
  public int chunks() {
    return chunks.size();
  }

  @Override
  public Chunk load(int index) {
    return chunks.get(index);
  }
}
