package io.trainyard.data.item;

import java.io.IOException;

/** Loads the chunks of a split. It is also called on threads other than the training thread. */
public interface ChunkSource {
  int chunks();

  /** Loads and validates one chunk. Blocking. */
  Chunk load(int index) throws IOException;

  /**
   * Takes back a chunk that is not read any more; {@link #load} may overwrite its array. With a new
   * array for each chunk, garbage would fill the heap, and the process would grow.
   */
  default void recycle(Chunk chunk) {}
}
