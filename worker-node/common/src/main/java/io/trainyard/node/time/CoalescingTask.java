package io.trainyard.node.time;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a task on its thread. Several requests to run it before it starts cause one run only. */
public final class CoalescingTask {
  private static final Logger LOG = LoggerFactory.getLogger(CoalescingTask.class);

  private final Executor thread;
  private final Runnable task;
  private final AtomicBoolean scheduled = new AtomicBoolean();

  public CoalescingTask(Executor thread, Runnable task) {
    this.thread = thread;
    this.task = task;
  }

  /** Schedules a run. Never blocks; any thread may call. */
  public void runSoon() {
    if (scheduled.compareAndSet(false, true)) {
      try {
        thread.execute(this::runNow);
      } catch (RejectedExecutionException e) {
        LOG.debug("the thread has ended; the task does not run");
      }
    }
  }

  /**
   * Runs the input on the task's thread, in the order of the calls, and the task after it. Never
   * blocks; any thread may call.
   */
  public void runAfter(Runnable input) {
    try {
      thread.execute(() -> runLogged(input));
    } catch (RejectedExecutionException e) {
      LOG.debug("the thread has ended; the input is ignored");
    }
    runSoon();
  }

  /** Runs the task on the calling thread, which must be its own. Logs exceptions. */
  public void runNow() {
    scheduled.set(false);
    runLogged(task);
  }

  /** Runs a task repeatedly with a pause between runs. An exception does not end the repetition. */
  public static void repeat(
      ScheduledExecutorService thread, Duration first, Duration pause, Runnable task) {
    var _ =
        thread.scheduleWithFixedDelay(
            () -> runLogged(task), first.toMillis(), pause.toMillis(), TimeUnit.MILLISECONDS);
  }

  static void runLogged(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException e) {
      LOG.error("a task failed; later runs continue", e);
    }
  }
}
