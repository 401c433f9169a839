package io.trainyard.store.embedded;

import io.trainyard.store.log.LogException;
import io.trainyard.store.log.LogWriter;
import io.trainyard.store.log.NewRecord;
import io.trainyard.store.log.RecordLog;
import io.trainyard.system.thread.DaemonThreads;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Appends the waiting records in one transaction, on its own thread. If that fails, for example on
 * a full disk, it tries again until their time is up.
 */
final class SqliteLogWriter implements LogWriter {
  private static final Duration RETRY_DELAY = Duration.ofMillis(500);

  /** Keeps transactions short, and bounds the memory while nothing can be written. */
  private static final int MAX_BATCH = 2_000;

  private static final int MAX_WAITING = 50_000;

  private final Function<List<NewRecord>, List<Long>> log;
  private final Duration deliveryTimeout;
  private final Duration linger;
  private final ScheduledExecutorService thread;

  // Guarded by this.
  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private @Nullable ScheduledFuture<?> nextWrite;
  private boolean closed;

  private record Waiting(
      NewRecord record, long deadline, CompletableFuture<Long> offset, CountDownLatch decided) {}

  /**
   * @param log appends all records or none, and returns their offsets
   */
  SqliteLogWriter(
      String purpose,
      Function<List<NewRecord>, List<Long>> log,
      Duration deliveryTimeout,
      Duration linger) {
    this.log = log;
    this.deliveryTimeout = deliveryTimeout;
    this.linger = linger;
    this.thread =
        Executors.newSingleThreadScheduledExecutor(DaemonThreads.named(purpose + "-write"));
  }

  @Override
  public synchronized CompletableFuture<Long> send(NewRecord record) {
    byte[] value = record.value();
    if (value != null && value.length > RecordLog.MAX_RECORD_BYTES) {
      return CompletableFuture.failedFuture(new LogException("the record is too large", null));
    } else if (closed || waiting.size() >= MAX_WAITING) {
      return CompletableFuture.failedFuture(new LogException("no more records can wait", null));
    }
    if (waiting.isEmpty()) {
      writeAfter(linger);
    }
    long deadline = System.nanoTime() + deliveryTimeout.toNanos();
    waiting.add(new Waiting(record, deadline, new CompletableFuture<>(), new CountDownLatch(1)));
    return waiting.getLast().offset;
  }

  /** Keeps one write planned, so that flushes do not multiply the retries. */
  private synchronized void writeAfter(Duration delay) {
    if (closed
        || (nextWrite != null && nextWrite.getDelay(TimeUnit.NANOSECONDS) <= delay.toNanos())) {
      return;
    }
    if (nextWrite != null) {
      nextWrite.cancel(false);
    }
    nextWrite = thread.schedule(this::write, delay.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Removes the records last, so that a flush also waits for what follows from their futures. */
  private void write() {
    List<Waiting> batch = startBatch();
    if (batch.isEmpty()) {
      return;
    }
    try {
      List<Long> offsets = log.apply(batch.stream().map(Waiting::record).toList());
      for (int i = 0; i < batch.size(); i++) {
        batch.get(i).offset.complete(offsets.get(i));
      }
      remove(batch.size(), batch.size() == MAX_BATCH ? Duration.ZERO : linger);
    } catch (RuntimeException e) {
      long now = System.nanoTime();
      List<Waiting> expired = batch.stream().takeWhile(entry -> now - entry.deadline >= 0).toList();
      expired.forEach(entry -> entry.offset.completeExceptionally(e));
      remove(expired.size(), expired.size() == MAX_BATCH ? Duration.ZERO : RETRY_DELAY);
    }
  }

  private synchronized List<Waiting> startBatch() {
    nextWrite = null;
    return waiting.stream().limit(MAX_BATCH).toList();
  }

  private synchronized void remove(int count, Duration delayOfTheRest) {
    for (int i = 0; i < count && !waiting.isEmpty(); i++) {
      waiting.remove().decided.countDown();
    }
    if (!waiting.isEmpty()) {
      writeAfter(delayOfTheRest);
    }
  }

  @Override
  public void flush() {
    awaitEarlier(deliveryTimeout);
  }

  private void awaitEarlier(Duration timeout) {
    Waiting last;
    synchronized (this) {
      if (waiting.isEmpty()) {
        return;
      }
      last = waiting.getLast();
      writeAfter(Duration.ZERO);
    }
    try {
      var _ = last.decided.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close(Duration timeout) {
    awaitEarlier(timeout);
    List<Waiting> left;
    synchronized (this) {
      closed = true;
      left = List.copyOf(waiting);
      waiting.clear();
    }
    thread.shutdownNow();
    left.forEach(entry -> entry.offset.completeExceptionally(new LogException("closed", null)));
    left.forEach(entry -> entry.decided.countDown());
  }
}
