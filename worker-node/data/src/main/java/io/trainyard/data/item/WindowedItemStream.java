package io.trainyard.data.item;

import java.io.IOException;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Streams the items of a window of chunks at a time and loads the next chunk meanwhile. */
final class WindowedItemStream implements ItemStream {
  private final ChunkSource source;
  private final ChunkWindow window;
  private final Executor fetcher;
  private final @Nullable SplittableRandom random;
  private final int[] chunkOrder;
  private int nextChunk;
  private @Nullable CompletableFuture<Chunk> prefetchedChunk;
  private int[] itemOrder = new int[0];
  private int position;

  private WindowedItemStream(
      ChunkSource source, ChunkWindow window, Executor fetcher, @Nullable SplittableRandom random) {
    this.source = source;
    this.window = window;
    this.fetcher = fetcher;
    this.random = random;
    this.chunkOrder = IntStream.range(0, source.chunks()).toArray();
    if (random != null) {
      Shuffle.shuffle(chunkOrder, random);
    }
    fetchAhead();
  }

  static WindowedItemStream shuffled(
      ChunkSource source, ChunkWindow window, Executor fetcher, long seed) {
    return new WindowedItemStream(source, window, fetcher, new SplittableRandom(seed));
  }

  static WindowedItemStream inOrder(ChunkSource source, Executor fetcher) {
    return new WindowedItemStream(source, new ChunkWindow(1, null, source::recycle), fetcher, null);
  }

  @Override
  public boolean next(Batch batch) throws IOException {
    batch.clear();
    while (!batch.isFull()) {
      if (position == window.items() && !openWindow()) {
        break;
      }
      window.addTo(batch, random == null ? position : itemOrder[position]);
      position++;
    }
    return batch.items() > 0;
  }

  /** Loads the skipped windows too, because the order of the items depends on the chunks' sizes. */
  @Override
  public long skip(long items) throws IOException {
    long skipped = 0;
    while (skipped < items && (position < window.items() || openWindow())) {
      int step = (int) Math.min(items - skipped, window.items() - position);
      position += step;
      skipped += step;
    }
    return skipped;
  }

  @Override
  public void close() {
    if (prefetchedChunk != null) {
      prefetchedChunk.cancel(true);
    }
    window.close();
  }

  private boolean openWindow() throws IOException {
    window.clear();
    position = 0;
    while (!window.isFull() && prefetchedChunk != null) {
      Chunk chunk = await(prefetchedChunk);
      fetchAhead();
      window.add(chunk);
    }
    if (random != null) {
      shuffleItems(random);
    }
    return window.items() > 0;
  }

  private void shuffleItems(SplittableRandom order) {
    int items = window.items();
    if (itemOrder.length < items) {
      itemOrder = new int[items];
    }
    Arrays.setAll(itemOrder, item -> item);
    Shuffle.shuffle(itemOrder, items, order);
  }

  private void fetchAhead() {
    if (nextChunk == chunkOrder.length) {
      prefetchedChunk = null;
      return;
    }
    int index = chunkOrder[nextChunk++];
    prefetchedChunk = CompletableFuture.supplyAsync(() -> load(index), fetcher);
  }

  private Chunk load(int index) {
    try {
      return source.load(index);
    } catch (IOException e) {
      throw new CompletionException(e);
    }
  }

  private static Chunk await(CompletableFuture<Chunk> ahead) throws IOException {
    try {
      return ahead.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof IOException io) {
        throw new IOException("a chunk could not be loaded", io);
      }
      if (e.getCause() instanceof RuntimeException fault) {
        throw fault;
      }
      throw e;
    } catch (CancellationException e) {
      throw new IOException("the stream was closed while it waited for a chunk", e);
    }
  }
}
