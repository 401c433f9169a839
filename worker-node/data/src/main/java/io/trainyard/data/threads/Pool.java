package io.trainyard.data.threads;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The threads that help callers with their jobs. A training step has a dozen jobs in a few
 * milliseconds, and waking a thread takes as long as a piece. So a thread without work spins
 * briefly before it sleeps, but yields to every thread that has work.
 */
final class Pool {
  private static final long BUSY_NANOS = 20_000;
  private static final long SPIN_NANOS = 400_000;

  /** Further threads could spin only in place of one that works. */
  private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();

  private final int limit;
  private final CoreBudget budget;
  private final List<Job> jobs = new CopyOnWriteArrayList<>();
  private final AtomicInteger started = new AtomicInteger();
  private final AtomicInteger spinning = new AtomicInteger();
  private final AtomicInteger sleeping = new AtomicInteger();
  private final Semaphore wakeUps = new Semaphore(0);
  private volatile boolean closed;

  Pool(int limit, CoreBudget budget) {
    this.limit = limit;
    this.budget = budget;
    budget.whenRaised(this::wakeIfNeeded);
  }

  /** Returns when all pieces have ended. */
  void run(Job job, Runnable whileWaiting) {
    boolean outermost = budget.enter();
    try {
      share(job);
      if (!spinUntil(job::isDone)) {
        budget.leave();
        job.attempt(this::wakeIfNeeded);
        job.await(whileWaiting);
        budget.enter();
      }
    } finally {
      if (outermost) {
        budget.leave();
        wakeIfNeeded();
      }
    }
    job.throwIfFailed();
  }

  private void share(Job job) {
    boolean offered = job.wantsThread() && jobs.add(job);
    if (offered) {
      job.attempt(this::wakeIfNeeded);
    }
    while (job.doNext()) {
      // Each turn does a piece.
    }
    if (offered) {
      jobs.remove(job);
    }
  }

  /** Wakes one thread, which wakes the next one if it leaves work over. */
  private void wakeIfNeeded() {
    if (closed || spinning.get() > 0 || wakeUps.availablePermits() > 0 || !hasWork()) {
      return;
    }
    int number =
        sleeping.get() > 0 ? limit : started.getAndUpdate(count -> Math.min(limit, count + 1));
    if (number < limit) {
      Thread thread = new Thread(this::work, "compute-" + (number + 1));
      thread.setDaemon(true);
      thread.start();
    } else {
      wakeUps.release();
    }
  }

  private void work() {
    while (!closed) {
      Job job = neediest();
      if (job != null && budget.tryEnter()) {
        job.attempt(this::wakeIfNeeded);
        job.help();
        budget.leave();
      } else if (!spinForWork()) {
        sleep();
      }
    }
  }

  private boolean spinForWork() {
    boolean hasCore = spinning.incrementAndGet() + budget.working() <= PROCESSORS;
    boolean found = hasCore && spinUntil(this::hasWork);
    spinning.decrementAndGet();
    return found;
  }

  private void sleep() {
    sleeping.incrementAndGet();
    // A job may have come while this thread still counted as spinning.
    if (!hasWork()) {
      wakeUps.acquireUninterruptibly();
    }
    sleeping.decrementAndGet();
  }

  private boolean hasWork() {
    return neediest() != null && budget.hasRoom();
  }

  /** The job with the fewest threads, so that several runs share them evenly. */
  private @Nullable Job neediest() {
    Job found = null;
    for (Job job : jobs) {
      if (job.wantsThread() && (found == null || job.threads() < found.threads())) {
        found = job;
      }
    }
    return found;
  }

  @SuppressWarnings("ThreadPriorityCheck")
  private static boolean spinUntil(BooleanSupplier condition) {
    long start = System.nanoTime();
    while (!condition.getAsBoolean()) {
      long spun = System.nanoTime() - start;
      if (spun > SPIN_NANOS) {
        return false;
      } else if (spun > BUSY_NANOS) {
        Thread.yield();
      } else {
        Thread.onSpinWait();
      }
    }
    return true;
  }

  void close() {
    closed = true;
    wakeUps.release(limit);
  }
}
