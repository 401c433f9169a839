package io.trainyard.data.item;

import java.io.IOException;

/**
 * One pass over the items of a split, batch by batch. It is the counterpart of iterating over
 * PyTorch's DataLoader. Not thread-safe.
 */
public interface BatchLoader extends AutoCloseable {
  /**
   * Clears the batch and fills it with the next items. Only the last batch may be partly filled.
   *
   * @return false if no items are left
   * @throws IOException if a chunk cannot be loaded
   */
  boolean next(Batch batch) throws IOException;

  /**
   * Skips items as if they had been read.
   *
   * @return the number of skipped items, which is smaller than requested only at the end
   * @throws IOException if a chunk cannot be loaded
   */
  long skip(long items) throws IOException;

  /**
   * Goes back, so that the last items are read again.
   *
   * @return false, without any effect, if these items are not at hand any more
   */
  boolean rewind(long items);

  @Override
  default void close() {}
}
