package io.trainyard.data.item;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The chunks whose items are shuffled together; items are numbered in the order of their chunks.
 * The chunks are in a temporary file. From the first one that cannot be written, they stay in the
 * heap until the window is cleared. Not thread-safe.
 */
final class ChunkWindow implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ChunkWindow.class);

  private final int capacity;
  private final @Nullable TemporaryFiles files;
  private final Consumer<Chunk> recycler;
  private final List<Chunk> heapChunks = new ArrayList<>();
  private final int[] firstItemOfHeapChunk;
  private @Nullable ChunkFile file;
  private int items;
  private int itemsInFile;
  private boolean warned;

  /**
   * @param capacity in chunks
   * @param files null to keep all chunks in the heap
   * @param recycler receives each chunk once the window has no use for it
   */
  ChunkWindow(int capacity, @Nullable TemporaryFiles files, Consumer<Chunk> recycler) {
    this.capacity = capacity;
    this.files = files;
    this.recycler = recycler;
    this.firstItemOfHeapChunk = new int[capacity];
  }

  int capacity() {
    return capacity;
  }

  void add(Chunk chunk) {
    if (heapChunks.isEmpty() && writeToFile(chunk)) {
      itemsInFile += chunk.items();
      recycler.accept(chunk);
    } else {
      firstItemOfHeapChunk[heapChunks.size()] = items;
      heapChunks.add(chunk);
    }
    items += chunk.items();
  }

  private boolean writeToFile(Chunk chunk) {
    if (files == null) {
      return false;
    }
    try {
      if (file == null) {
        file = new ChunkFile(files.create((long) capacity * ChunkSize.MAX_BYTES), chunk);
      }
      file.write(itemsInFile, chunk);
      return true;
    } catch (IOException e) {
      if (!warned) {
        warned = true;
        LOG.warn("chunks stay in memory, because they cannot be written to disk: {}", e.toString());
      }
      return false;
    }
  }

  void addTo(Batch batch, int item) throws IOException {
    if (file != null && item < itemsInFile) {
      batch.add(file.read(item), 0);
      return;
    }
    int found = Arrays.binarySearch(firstItemOfHeapChunk, 0, heapChunks.size(), item);
    int chunk = found >= 0 ? found : -found - 2;
    batch.add(heapChunks.get(chunk), item - firstItemOfHeapChunk[chunk]);
  }

  /** Keeps the file, so that the next chunks overwrite space that the window already has. */
  void clear() {
    heapChunks.forEach(recycler);
    heapChunks.clear();
    items = 0;
    itemsInFile = 0;
  }

  @Override
  public void close() {
    clear();
    if (file != null) {
      try {
        file.close();
      } catch (IOException e) {
        // Nothing is read from it any more, so the training need not fail.
        LOG.warn("a temporary file of chunks could not be closed", e);
      }
    }
  }
}
