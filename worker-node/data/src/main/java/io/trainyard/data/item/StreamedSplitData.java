package io.trainyard.data.item;

import java.io.IOException;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicIntegerArray;
import org.jspecify.annotations.Nullable;

/**
 * A split that is too large for memory. Chunks are loaded in an order given by seed and epoch, one
 * ahead on the executor, and items are shuffled within a window of chunks. With temporary files,
 * each pass keeps two chunks in memory; without them or on a full disk, at most window + 1.
 */
public final class StreamedSplitData implements SplitData {
  private final ChunkSource source;
  private final long items;
  private final int window;
  private final Executor fetcher;
  private final @Nullable TemporaryFiles files;

  /** The items of each chunk that a pass has loaded, else 0. */
  private final AtomicIntegerArray chunkSizes;

  /**
   * @param window number of chunks whose items are shuffled together, at least 1
   * @param fetcher loads one chunk at a time for each pass; must not run on the learning thread
   * @param files for the chunks of the window; the order of the items does not depend on them
   */
  public StreamedSplitData(
      ChunkSource source,
      long items,
      int window,
      Executor fetcher,
      @Nullable TemporaryFiles files) {
    if (window < 1) {
      throw new IllegalArgumentException("a window has at least one chunk, not " + window);
    }
    this.source = source;
    this.items = items;
    this.window = window;
    this.fetcher = fetcher;
    this.files = files;
    this.chunkSizes = new AtomicIntegerArray(source.chunks());
  }

  /** The number of chunks that are shuffled together. The order of the items depends on it. */
  public int window() {
    return window;
  }

  @Override
  public long items() {
    return items;
  }

  @Override
  public int partSize() throws IOException {
    Chunk first = source.load(0);
    source.recycle(first);
    return first.items();
  }

  @Override
  public BatchLoader shuffled(long seed, int epoch) {
    int chunks = Math.min(window, source.chunks());
    // A single chunk passes through memory anyway.
    ChunkWindow chunkWindow = new ChunkWindow(chunks, chunks > 1 ? files : null, source::recycle);
    SplittableRandom random = new SplittableRandom(SeedMixer.mix(seed, epoch));
    return new WindowedBatchLoader(source, chunkSizes, chunkWindow, fetcher, random);
  }

  @Override
  public BatchLoader inOrder() {
    ChunkWindow single = new ChunkWindow(1, null, source::recycle);
    return new WindowedBatchLoader(source, chunkSizes, single, fetcher, null);
  }
}
