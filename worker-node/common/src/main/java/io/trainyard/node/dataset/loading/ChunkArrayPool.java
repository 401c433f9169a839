package io.trainyard.node.dataset.loading;

import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;

/**
 * Reuses the arrays of streamed chunks. A worker allocates arrays of this size in the old
 * generation, so new ones would fill its heap until a full collection. Thread-safe.
 */
public final class ChunkArrayPool {
  /** One chunk is read or written to disk while the next one is loaded. */
  private static final int CAPACITY = 2;

  private final int fullChunkBytes;
  private final Queue<byte[]> unused = new ArrayBlockingQueue<>(CAPACITY);

  public ChunkArrayPool(int fullChunkBytes) {
    this.fullChunkBytes = fullChunkBytes;
  }

  /** Returns an array of exactly this size, with any content. */
  public byte[] take(int bytes) {
    byte[] array = bytes == fullChunkBytes ? unused.poll() : null;
    return array == null ? new byte[bytes] : array;
  }

  /** Leaves the array to the garbage collector if it has another size or the pool is full. */
  public void giveBack(byte[] array) {
    if (array.length == fullChunkBytes) {
      unused.offer(array);
    }
  }
}
