package io.trainyard.data.item;

import java.io.IOException;
import java.util.Arrays;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Streams the items of a window of chunks at a time and loads the next chunk meanwhile. */
final class WindowedBatchLoader implements BatchLoader {
  private final ChunkSource source;
  private final AtomicIntegerArray chunkSizes;
  private final ChunkWindow window;
  private final Executor fetcher;
  private final @Nullable SplittableRandom random;
  private final int[] chunkOrder;
  private int firstChunk;
  private int endChunk;
  private int windowItems;
  private boolean loaded;
  private int prefetchedAt;
  private @Nullable CompletableFuture<Chunk> prefetchedChunk;
  private int[] itemOrder = new int[0];
  private int position;

  /** Without a random source, the items keep their order. */
  WindowedBatchLoader(
      ChunkSource source,
      AtomicIntegerArray chunkSizes,
      ChunkWindow window,
      Executor fetcher,
      @Nullable SplittableRandom random) {
    this.source = source;
    this.chunkSizes = chunkSizes;
    this.window = window;
    this.fetcher = fetcher;
    this.random = random;
    this.chunkOrder = IntStream.range(0, source.chunks()).toArray();
    if (random != null) {
      Shuffle.shuffle(chunkOrder, random);
    }
    fetchAhead(0);
  }

  @Override
  public boolean next(Batch batch) throws IOException {
    batch.clear();
    while (!batch.isFull()) {
      if (position == windowItems && !openWindow()) {
        break;
      }
      if (!loaded) {
        loadWindow();
      }
      window.addTo(batch, random == null ? position : itemOrder[position]);
      position++;
    }
    return batch.items() > 0;
  }

  /** Loads a skipped window only if its size, on which the order depends, is not known yet. */
  @Override
  public long skip(long items) throws IOException {
    long skipped = 0;
    while (skipped < items && (position < windowItems || openWindow())) {
      int step = (int) Math.min(items - skipped, windowItems - position);
      position += step;
      skipped += step;
    }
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

  @Override
  public void close() {
    cancelFetch();
    window.close();
  }

  /** Moves on to the next window; returns false, and stays, if there is none. */
  private boolean openWindow() throws IOException {
    if (endChunk == chunkOrder.length) {
      return false;
    }
    firstChunk = endChunk;
    endChunk = Math.min(chunkOrder.length, firstChunk + window.capacity());
    loaded = false;
    if (sizesInWindow().anyMatch(size -> size == 0)) {
      loadWindow();
    }
    windowItems = sizesInWindow().sum();
    position = 0;
    if (random != null) {
      shuffleItems(random);
    }
    return windowItems > 0;
  }

  private IntStream sizesInWindow() {
    return Arrays.stream(chunkOrder, firstChunk, endChunk).map(chunkSizes::get);
  }

  private void loadWindow() throws IOException {
    window.clear();
    for (int at = firstChunk; at < endChunk; at++) {
      if (prefetchedAt != at) {
        cancelFetch();
        fetchAhead(at);
      }
      Chunk chunk = await(Objects.requireNonNull(prefetchedChunk));
      fetchAhead(at + 1);
      chunkSizes.set(chunkOrder[at], chunk.items());
      window.add(chunk);
    }
    loaded = true;
  }

  private void shuffleItems(SplittableRandom order) {
    if (itemOrder.length < windowItems) {
      itemOrder = new int[windowItems];
    }
    Arrays.setAll(itemOrder, item -> item);
    Shuffle.shuffle(itemOrder, windowItems, order);
  }

  private void fetchAhead(int at) {
    prefetchedAt = at;
    prefetchedChunk =
        at == chunkOrder.length
            ? null
            : CompletableFuture.supplyAsync(() -> load(chunkOrder[at]), fetcher);
  }

  private void cancelFetch() {
    if (prefetchedChunk != null) {
      prefetchedChunk.cancel(true);
    }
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
