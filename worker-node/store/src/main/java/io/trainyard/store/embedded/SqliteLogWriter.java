package io.trainyard.store.embedded;

import io.trainyard.store.NamedThreads;
import io.trainyard.store.log.LogException;
import io.trainyard.store.log.LogWriter;
import io.trainyard.store.log.NewRecord;
import io.trainyard.store.log.RecordLog;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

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
  private boolean closed;

  private record Waiting(NewRecord record, long deadline, CompletableFuture<Long> offset) {}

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
        Executors.newSingleThreadScheduledExecutor(
            task -> NamedThreads.daemon(purpose + "-write", task));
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
    waiting.add(new Waiting(record, deadline, new CompletableFuture<>()));
    return waiting.getLast().offset;
  }

  private synchronized void writeAfter(Duration delay) {
    if (!closed) {
      var unused = thread.schedule(this::write, delay.toNanos(), TimeUnit.NANOSECONDS);
    }
  }

  private void write() {
    List<Waiting> batch = oldest();
    if (batch.isEmpty()) {
      return;
    }
    try {
      List<Long> offsets = log.apply(batch.stream().map(Waiting::record).toList());
      remove(batch.size(), batch.size() == MAX_BATCH ? Duration.ZERO : linger);
      for (int i = 0; i < batch.size(); i++) {
        batch.get(i).offset.complete(offsets.get(i));
      }
    } catch (RuntimeException e) {
      long now = System.nanoTime();
      List<Waiting> expired = batch.stream().takeWhile(one -> now - one.deadline >= 0).toList();
      remove(expired.size(), RETRY_DELAY);
      expired.forEach(one -> one.offset.completeExceptionally(e));
    }
  }

  private synchronized List<Waiting> oldest() {
    return waiting.stream().limit(MAX_BATCH).toList();
  }

  private synchronized void remove(int decided, Duration delayOfTheRest) {
    for (int i = 0; i < decided; i++) {
      waiting.poll();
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
    CountDownLatch decided = new CountDownLatch(1);
    synchronized (this) {
      if (waiting.isEmpty()) {
        return;
      }
      var unused = waiting.getLast().offset.whenComplete((at, failure) -> decided.countDown());
      writeAfter(Duration.ZERO);
    }
    try {
      var unused = decided.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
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
    left.forEach(one -> one.offset.completeExceptionally(new LogException("closed", null)));
  }
}
