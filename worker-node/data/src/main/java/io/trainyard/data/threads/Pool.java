package io.trainyard.data.threads;

import io.trainyard.system.thread.DaemonThreads;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The threads that help callers with their jobs. A training step has a dozen jobs in a few
 * milliseconds, and waking a thread takes as long as a piece. So a thread without work spins
 * briefly before it sleeps, but yields to every thread that has work.
 */
final class Pool {
  private static final long BUSY_NANOS = 20_000;
  private static final long SPIN_NANOS = 2_000_000;

  /** Further threads could spin only in place of one that works. */
  private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();

  private final int limit;
  private final CoreBudget budget;
  private final List<Job> jobs = new CopyOnWriteArrayList<>();
  private final AtomicInteger started = new AtomicInteger();
  private final AtomicInteger spinning = new AtomicInteger();
  private final AtomicInteger sleeping = new AtomicInteger();
  private final Semaphore wakeUps = new Semaphore(0);
  private final LongAdder awaited = new LongAdder();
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
        job.await(whileWaiting, outermost ? awaited::add : nanos -> {});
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

  long awaitedNanos() {
    return awaited.sum();
  }

  private void share(Job job) {
    boolean offered = job.wantedThreads() > 0 && jobs.add(job);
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

  /** Wakes a thread for each free core. Beyond the cores, each woken thread wakes the next one. */
  private void wakeIfNeeded() {
    int wanted = 0;
    for (Job job : jobs) {
      wanted += job.wantedThreads();
    }
    int working = budget.working();
    int room = Math.min(budget.allowed() - working, Math.max(1, PROCESSORS - working));
    int coming = spinning.get() + Math.min(wakeUps.availablePermits(), sleeping.get());
    for (int i = coming; i < Math.min(wanted, room) && !closed; i++) {
      wakeOne();
    }
  }

  /** If all threads are awake, each looks for work before it sleeps. */
  private void wakeOne() {
    if (sleeping.get() > wakeUps.availablePermits()) {
      wakeUps.release();
    } else if (started.getAndUpdate(count -> Math.min(limit, count + 1)) < limit) {
      DaemonThreads.start("compute", this::work);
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
    boolean hasCore =
        spinning.incrementAndGet() + budget.working() <= Math.min(PROCESSORS, budget.allowed());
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
      if (job.wantedThreads() > 0 && (found == null || job.threads() < found.threads())) {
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
