package io.trainyard.data.threads;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The pieces of one call. Threads take them from a queue, because cores differ in speed and other
 * programs interrupt them.
 */
final class Job {
  private static final long CHECK_MILLIS = 20;

  private final int pieces;
  private final int mostThreads;
  private final IntConsumer piece;
  private final AtomicInteger next = new AtomicInteger();
  private final AtomicInteger threads = new AtomicInteger(1);
  private final CountDownLatch unfinished;
  private volatile @Nullable Throwable failure;
  private int failedPiece;

  Job(int pieces, int mostThreads, IntConsumer piece) {
    this.pieces = pieces;
    this.mostThreads = Math.min(pieces, mostThreads);
    this.piece = piece;
    this.unfinished = new CountDownLatch(pieces);
  }

  int wantedThreads() {
    return Math.max(0, Math.min(pieces - next.get(), mostThreads - threads.get()));
  }

  /** Returns the number of threads that work on the job, including the caller. */
  int threads() {
    return threads.get();
  }

  /** Does one piece on a thread of the pool, unless enough threads are at work. */
  void help() {
    if (threads.incrementAndGet() <= mostThreads) {
      doNext();
    }
    threads.decrementAndGet();
  }

  /** Returns false if all pieces were taken. */
  boolean doNext() {
    int index = next.getAndIncrement();
    if (index >= pieces) {
      return false;
    }
    try {
      if (failure == null) {
        piece.accept(index);
      }
    } catch (Throwable e) {
      fail(index, e);
    } finally {
      unfinished.countDown();
    }
    return true;
  }

  /** Runs something on behalf of the job: if it throws, the job fails. */
  void attempt(Runnable action) {
    try {
      action.run();
    } catch (Throwable e) {
      fail(pieces, e);
    }
  }

  /** Of several failures, that of the earliest piece counts, as it would on one thread. */
  private synchronized void fail(int index, Throwable cause) {
    if (failure == null || index < failedPiece) {
      failedPiece = index;
      failure = cause;
    }
  }

  boolean isDone() {
    return unfinished.getCount() == 0;
  }

  /** Waits even if interrupted, because the running pieces use the caller's data. */
  void await(Runnable meanwhile, LongConsumer waitedNanos) {
    boolean interrupted = false;
    while (!isDone()) {
      long from = System.nanoTime();
      try {
        boolean done = unfinished.await(CHECK_MILLIS, TimeUnit.MILLISECONDS);
        waitedNanos.accept(System.nanoTime() - from);
        if (!done) {
          attempt(meanwhile);
        }
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  void throwIfFailed() {
    Throwable cause = failure;
    if (cause instanceof RuntimeException exception) {
      throw exception;
    } else if (cause instanceof Error error) {
      throw error;
    } else if (cause != null) {
      throw new IllegalStateException(cause);
    }
  }
}
