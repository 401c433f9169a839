package io.trainyard.data.item;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** A split held in memory as raw chunks and shuffled as a whole. Immutable. */
public final class InMemorySplitData implements SplitData {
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

  public static InMemorySplitData load(ChunkSource source) throws IOException {
    List<Chunk> chunks = new ArrayList<>();
    for (int i = 0; i < source.chunks(); i++) {
      chunks.add(source.load(i));
    }
    return new InMemorySplitData(chunks);
  }

  @Override
  public long items() {
    return items;
  }

  @Override
  public ItemStream shuffled(long seed, int epoch) {
    int[] order = new int[items];
    for (int i = 0; i < items; i++) {
      order[i] = i;
    }
    Shuffle.shuffle(order, new SplittableRandom(SeedMixer.mix(seed, epoch)));
    return new InMemoryItemStream(order);
  }

  @Override
  public ItemStream inOrder() {
    return new InMemoryItemStream(null);
  }

  private final class InMemoryItemStream implements ItemStream {
    private final int @org.jspecify.annotations.Nullable [] order;
    private int position;

    InMemoryItemStream(int @org.jspecify.annotations.Nullable [] order) {
      this.order = order;
    }

    @Override
    public boolean next(Batch batch) {
      batch.clear();
      while (position < items && !batch.isFull()) {
        int index = order == null ? position : order[position];
        batch.add(chunks.get(index / itemsPerChunk), index % itemsPerChunk);
        position++;
      }
      return batch.items() > 0;
    }

    @Override
    public long skip(long wanted) {
      int skipped = (int) Math.min(wanted, items - position);
      position += skipped;
      return skipped;
    }

    @Override
    public boolean rewind(long count) {
      if (count > position) {
        return false;
      }
      position -= (int) count;
      return true;
    }
  }
}
