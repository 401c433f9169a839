package io.trainyard.node.messaging;

import io.trainyard.node.time.ExecutorShutdown;
import io.trainyard.store.log.LogWriter;
import io.trainyard.store.log.NewRecord;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.RecordLog;
import io.trainyard.system.thread.DaemonThreads;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Sends records without blocking the caller: a writer may block while the log is unavailable, so it
 * runs on a separate thread. Thread-safe.
 */
public final class RecordSender implements AutoCloseable {
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

  private final LogWriter writer;
  private final ExecutorService thread;

  /**
   * @param deliveryTimeout the time within which each record is written or fails
   */
  public RecordSender(RecordLog log, String purpose, Duration deliveryTimeout) {
    this.writer = log.writer(purpose, deliveryTimeout, Duration.ZERO);
    this.thread = Executors.newSingleThreadExecutor(DaemonThreads.named(purpose + "-send"));
  }

  /** The result is the record's offset, or the failure. */
  public CompletableFuture<Long> send(Partition partition, @Nullable String key, Object value) {
    NewRecord record = RecordEncoder.encode(partition, key, value);
    try {
      return CompletableFuture.completedFuture(record).thenComposeAsync(writer::send, thread);
    } catch (RejectedExecutionException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Lets the last records, such as a worker's final heartbeat, reach the writer first. */
  @Override
  public void close() {
    var _ = ExecutorShutdown.await(thread, CLOSE_TIMEOUT.dividedBy(4));
    writer.close(CLOSE_TIMEOUT);
  }
}
