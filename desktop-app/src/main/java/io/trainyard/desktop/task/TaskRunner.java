package io.trainyard.desktop.task;

import io.trainyard.system.thread.DaemonThreads;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs blocking work on background threads and passes the outcome to the JavaFX thread. Any thread
 * may start tasks; the list changes on the JavaFX thread.
 */
public final class TaskRunner implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TaskRunner.class);
  private static final int THREADS = 8;
  private static final AtomicInteger COUNT = new AtomicInteger();

  private final Executor ui;
  private final ExecutorService workers;
  private final ObservableList<RunningTask> listed = FXCollections.observableArrayList();
  private final ObservableList<RunningTask> shown =
      FXCollections.unmodifiableObservableList(listed);

  public TaskRunner(Executor ui) {
    this(ui, Executors.newFixedThreadPool(THREADS, TaskRunner::thread));
  }

  TaskRunner(Executor ui, ExecutorService workers) {
    this.ui = ui;
    this.workers = workers;
  }

  private static Thread thread(Runnable work) {
    return DaemonThreads.unstarted("task-" + COUNT.incrementAndGet(), work);
  }

  /** The tasks in the status bar, oldest first. */
  public ObservableList<RunningTask> listed() {
    return shown;
  }

  /** Returns the executor of the JavaFX thread. */
  public Executor ui() {
    return ui;
  }

  /** Starts a task when a thread is free. */
  public <T> RunningTask start(BackgroundTask<T> task) {
    RunningTask running = new RunningTask(task.title(), ui);
    if (task.listed()) {
      ui.execute(() -> list(running));
    }
    try {
      workers.execute(() -> work(task, running));
    } catch (RejectedExecutionException e) {
      // The program is closing.
      running.cancel();
    }
    return running;
  }

  private void list(RunningTask running) {
    listed.add(running);
    running.onEnd(() -> listed.remove(running));
  }

  private <T> void work(BackgroundTask<T> task, RunningTask running) {
    Runnable outcome = outcome(task, running);
    ui.execute(() -> {
      running.end();
      if (!running.isCancelled()) {
        outcome.run();
      }
    });
  }

  private <T> Runnable outcome(BackgroundTask<T> task, RunningTask running) {
    if (!running.attachThread()) {
      running.detachThread();
      return () -> {};
    }
    try {
      T result = task.work().run(progress(running));
      return () -> task.onSuccess().accept(result);
    } catch (DeclinedException e) {
      return () -> {};
    } catch (Exception e) {
      LOG.atDebug().setCause(e).addKeyValue("task", task.title()).log("A task failed");
      return () -> task.onFailure().accept(e);
    } finally {
      running.detachThread();
    }
  }

  private TaskProgressReporter progress(RunningTask running) {
    return new TaskProgressReporter() {
      @Override
      public void report(double fraction, String message) {
        ui.execute(() -> running.publish(fraction, message));
      }

      @Override
      public boolean isCancelled() {
        return running.isCancelled();
      }
    };
  }

  /** Cancels all tasks. */
  @Override
  public void close() {
    workers.shutdownNow();
  }
}
