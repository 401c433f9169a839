package io.trainyard.data.item;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A dataset in a temporary file. Its items have positions, counted through the splits. Not
 * thread-safe.
 */
public final class ItemFile implements AutoCloseable {
  private final RandomAccessFile file;
  private final Map<Split, Integer> starts = new EnumMap<>(Split.class);
  private final Map<Split, Integer> sizes = new EnumMap<>(Split.class);
  private int end;
  private @Nullable ChunkFile chunks;

  public ItemFile(RandomAccessFile file) {
    this.file = file;
  }

  /** Copies the next split. It runs {@code step} after each chunk, which may throw to stop it. */
  public void add(Split split, ChunkSource source, Runnable step) throws IOException {
    starts.put(split, end);
    for (int i = 0; i < source.chunks(); i++) {
      Chunk chunk = source.load(i);
      if (chunks == null) {
        chunks = new ChunkFile(file, chunk);
      }
      chunks.write(end, chunk);
      end += chunk.items();
      source.recycle(chunk);
      step.run();
    }
    sizes.put(split, end - start(split));
  }

  public int start(Split split) {
    return starts.getOrDefault(split, end);
  }

  public int items(Split split) {
    return sizes.getOrDefault(split, 0);
  }

  public ItemContent content(int position) {
    return read(position).content(0);
  }

  /**
   * Returns the first items of a split with their labels, but with other values.
   *
   * @param numbers gives the values for a position
   */
  public SplitData view(Split split, int items, int batchSize, IntFunction<float[]> numbers) {
    int start = start(split);
    return new View(
        items,
        batchSize,
        (batch, index) -> batch.add(numbers.apply(start + index), read(start + index), 0));
  }

  private record View(long items, int batchSize, ObjIntConsumer<Batch> adder)
      implements SplitData, ItemSelector {
    /** Each helper has all items. Parts only make it meet the same ones in every epoch. */
    private static final int PARTS = 16;

    @Override
    public int partSize() {
      return (int) ((items + PARTS - 1) / PARTS);
    }

    @Override
    public BatchLoader select(int[] indices) {
      return InMemoryBatchLoader.selected(indices, adder);
    }

    @Override
    public BatchLoader shuffled(long seed, int epoch) {
      return InMemoryBatchLoader.shuffledByPlace((int) items, adder, seed, epoch, batchSize);
    }

    @Override
    public BatchLoader inOrder() {
      return InMemoryBatchLoader.inOrder((int) items, adder);
    }
  }

  private Chunk read(int position) {
    try {
      return Objects.requireNonNull(chunks).read(position);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
