package io.trainyard.node.worker.training;

import io.trainyard.data.threads.ComputeThreads;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures the time in which a thread had something to compute, itself or through {@link
 * ComputeThreads}. CPU time would not do: on a loaded computer it is far lower, so the thread would
 * seem to be waiting. Thread-safe.
 */
final class BusyTime {
  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
  private final LongSupplier nanoTime;
  private volatile @Nullable Watched watched;

  private record Watched(long threadId, long since) {}

  BusyTime(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Starts to measure a thread that is about to start, and returns it. */
  Thread watch(Thread thread) {
    if (threads.isThreadContentionMonitoringSupported()) {
      threads.setThreadContentionMonitoringEnabled(true);
      watched = new Watched(thread.threadId(), nanoTime.getAsLong());
    }
    return thread;
  }

  /** Returns a running total. Only the difference between two calls has a meaning. */
  long nanos() {
    Watched thread = watched;
    ThreadInfo info = thread == null ? null : threads.getThreadInfo(thread.threadId());
    if (thread == null || info == null) {
      return 0;
    }
    long idleNanos = Duration.ofMillis(info.getWaitedTime() + info.getBlockedTime()).toNanos();
    return nanoTime.getAsLong()
        - thread.since()
        - idleNanos
        + ComputeThreads.shared().awaitedNanos();
  }
}
