package io.trainyard.node.dataset;

/** Receives the progress of storing one dataset. Called by any thread. */
interface StoreProgressListener {
  /**
   * Reports the downloaded bytes of a file.
   *
   * @param of size of the file; 0 if the mirror does not state it
   */
  default void fetched(long bytes, long of) {}

  /** Reports the number of items that were packed and sent to the store. */
  default void stored(long items, long of) {}
}
