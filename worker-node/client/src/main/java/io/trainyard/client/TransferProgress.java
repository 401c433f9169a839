package io.trainyard.client;

/**
 * Receives the progress of a transfer on the thread that sends or receives, so it must return
 * quickly.
 */
@FunctionalInterface
public interface TransferProgress {
  TransferProgress NONE = (done, total) -> {};

  /** Reports the number of transferred bytes. The total is -1 if it is not known. */
  void moved(long done, long total);
}
