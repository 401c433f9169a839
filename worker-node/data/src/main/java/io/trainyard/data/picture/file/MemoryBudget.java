package io.trainyard.data.picture.file;

import java.util.concurrent.Semaphore;

/**
 * Memory that threads take in turn, in the order in which they ask. A thread that needs more than
 * all of it runs alone.
 */
final class MemoryBudget {
  private final int total;
  private final Semaphore free;

  MemoryBudget(long total) {
    this.total = (int) Math.min(Integer.MAX_VALUE, total);
    this.free = new Semaphore(this.total, true);
  }

  Share share() {
    return new Share();
  }

  final class Share implements AutoCloseable {
    private int taken;

    /** Waits until so much is free. Call it only once, or threads could deadlock. */
    void take(long amount) {
      taken = (int) Math.max(0, Math.min(total, amount));
      free.acquireUninterruptibly(taken);
    }

    @Override
    public void close() {
      free.release(taken);
    }
  }
}
