package io.trainyard.store.log;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Appends records; those of one partition keep their order. Thread-safe. */
public interface LogWriter {
  /**
   * Returns the record's offset. If the future fails, the record may still have been written. May
   * block for a few seconds while the log is unavailable.
   */
  CompletableFuture<Long> send(NewRecord record);

  /** Writes all earlier records without waiting for more, and returns when they are decided. */
  void flush();

  /** Records that are not written within this time fail. */
  void close(Duration timeout);
}
