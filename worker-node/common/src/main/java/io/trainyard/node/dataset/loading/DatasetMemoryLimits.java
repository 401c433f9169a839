package io.trainyard.node.dataset.loading;

import io.trainyard.data.item.ChunkSize;

/**
 * How much of a dataset a worker holds in memory.
 *
 * @param heldBytes a dataset up to this size is held completely and shuffled as a whole
 * @param windowChunks number of chunks within which a larger dataset is shuffled
 */
public record DatasetMemoryLimits(long heldBytes, int windowChunks) {
  private static final long GIB = 1L << 30;

  /** The held bytes leave so much of the heap to a network. */
  private static final long NETWORK_BYTES = 90_000_000;

  private static final long MIN_HELD_BYTES = 7L * ChunkSize.MAX_BYTES;

  public DatasetMemoryLimits {
    if (heldBytes < 0 || windowChunks < 1) {
      throw new IllegalArgumentException("invalid limits: " + heldBytes + ", " + windowChunks);
    }
  }

  /** Returns the default for the bytes to hold: two fifths of the heap, at most 1 GiB. */
  public static long defaultHeldBytes(long heapBytes) {
    return Math.min(GIB, heapBytes / 5 * 2);
  }

  /** Returns the limits that leave room for a network of this size. */
  DatasetMemoryLimits beside(long networkBytes) {
    long rest = Math.max(MIN_HELD_BYTES, heldBytes + NETWORK_BYTES - networkBytes);
    return new DatasetMemoryLimits(Math.min(heldBytes, rest), windowChunks);
  }

  boolean fits(long chunks) {
    return chunks * ChunkSize.MAX_BYTES <= heldBytes;
  }

  /** Returns how many chunks a helper may hold. It needs two to train on one and fetch the next. */
  int heldChunks() {
    return (int) Math.max(Math.max(2, streamedWindow()), heldBytes / ChunkSize.MAX_BYTES);
  }

  /** Returns whether this worker can shuffle as many chunks together as another one does. */
  boolean allowsWindow(int chunks) {
    return chunks <= streamedWindow() || fits(chunks + 1L);
  }

  /**
   * Returns the number of chunks among which a streamed dataset is shuffled. With the next chunk,
   * which is loaded ahead, they take no more memory than the largest dataset that is held
   * completely, even if the disk has no space for them.
   */
  int streamedWindow() {
    if (heldBytes == 0) {
      return windowChunks;
    }
    return (int) Math.max(1, Math.min(windowChunks, heldBytes / ChunkSize.MAX_BYTES - 1));
  }
}
