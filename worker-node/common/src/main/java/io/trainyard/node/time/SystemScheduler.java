package io.trainyard.node.time;

import io.trainyard.system.thread.DaemonThreads;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Real time, with one daemon thread for the tasks. Thread-safe. */
public final class SystemScheduler implements MonotonicTimer, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SystemScheduler.class);

  private final ScheduledExecutorService thread;

  public SystemScheduler(String threadName) {
    this.thread = Executors.newSingleThreadScheduledExecutor(DaemonThreads.named(threadName));
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public void after(Duration delay, Runnable task) {
    try {
      var _ =
          thread.schedule(
              () -> CoalescingTask.runLogged(task), delay.toNanos(), TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException e) {
      LOG.debug("the timer is closed; the task does not run");
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
