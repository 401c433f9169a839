package io.trainyard.data.threads;

import io.trainyard.system.thread.DaemonThreads;
import java.io.Closeable;
import java.io.IOException;
import java.time.Clock;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Counts the threads that compute. A process may use what the others of its computer leave over,
 * and at least an equal share. Callers always compute; only the pool's threads need room.
 */
final class CoreBudget implements Closeable {
  private static final long REFRESH_MILLIS = 25;

  private final int limit;
  private final @Nullable UsageFile others;
  private final Clock clock = Clock.systemUTC();
  private final ThreadLocal<AtomicBoolean> entered = ThreadLocal.withInitial(AtomicBoolean::new);
  private final AtomicInteger working = new AtomicInteger();
  private final AtomicInteger mostWorking = new AtomicInteger();

  /** An idle process sets no timer. */
  private final AtomicBoolean refreshing = new AtomicBoolean();

  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("core-budget"));
  private volatile Runnable onRaised = () -> {};
  private volatile int allowed;

  CoreBudget(int limit, @Nullable UsageFile others) {
    if (limit < 1) {
      throw new IllegalArgumentException("at least one thread is needed, not " + limit);
    }
    this.limit = limit;
    this.others = others;
    this.allowed = limit;
  }

  void whenRaised(Runnable action) {
    onRaised = action;
  }

  int allowed() {
    return allowed;
  }

  int working() {
    return working.get();
  }

  boolean hasRoom() {
    return working.get() < allowed;
  }

  int free() {
    return Math.max(1, allowed - working.get() + (entered.get().get() ? 1 : 0));
  }

  /** Counts the calling thread. Returns false if it counts already. */
  boolean enter() {
    if (entered.get().getAndSet(true)) {
      return false;
    }
    int now = working.incrementAndGet();
    if (now > mostWorking.get()) {
      mostWorking.accumulateAndGet(now, Math::max);
    }
    if (others != null && !refreshing.get() && !refreshing.getAndSet(true)) {
      refresh(others);
    }
    return true;
  }

  /** Counts the calling thread if there is room for it. */
  boolean tryEnter() {
    boolean fits = hasRoom() && enter();
    if (fits && working.get() > allowed) {
      leave();
      return false;
    }
    return fits;
  }

  void leave() {
    entered.get().set(false);
    working.decrementAndGet();
  }

  private synchronized void refresh(UsageFile file) {
    if (timer.isShutdown()) {
      return;
    }
    int used = mostWorking.getAndSet(working.get());
    int before = allowed;
    file.publish(used, clock.millis());
    allowed = file.shareOf(limit, clock.millis());
    if (used == 0) {
      refreshing.set(false);
    }
    if (used > 0 || (working.get() > 0 && !refreshing.getAndSet(true))) {
      var _ = timer.schedule(() -> refresh(file), REFRESH_MILLIS, TimeUnit.MILLISECONDS);
    }
    if (allowed > before) {
      onRaised.run();
    }
  }

  @Override
  public synchronized void close() throws IOException {
    timer.shutdownNow();
    if (others != null) {
      others.close();
    }
  }
}
