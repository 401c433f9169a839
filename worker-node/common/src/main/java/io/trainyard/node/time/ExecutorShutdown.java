package io.trainyard.node.time;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/** Waits for threads to end, with a time limit. */
public final class ExecutorShutdown {
  private ExecutorShutdown() {}

  /** Takes no more tasks, and waits. Returns false if some are left, also when interrupted. */
  public static boolean await(ExecutorService threads, Duration limit) {
    threads.shutdown();
    try {
      return threads.awaitTermination(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Waits for the threads, and then interrupts the tasks that are left. */
  public static void awaitOrInterrupt(ExecutorService threads, Duration limit) {
    if (!await(threads, limit)) {
      threads.shutdownNow();
    }
  }

  /** Waits for a thread that was told to end. Returns false if it is still running. */
  public static boolean await(Thread thread, Duration limit) {
    try {
      thread.join(limit.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return !thread.isAlive();
  }
}
