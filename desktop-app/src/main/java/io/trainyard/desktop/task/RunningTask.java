package io.trainyard.desktop.task;

import java.util.concurrent.Executor;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyDoubleProperty;
import javafx.beans.property.ReadOnlyDoubleWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import org.jspecify.annotations.Nullable;

/**
 * A started task. Properties change on the JavaFX thread; any thread may cancel the task, which
 * interrupts its work.
 */
public final class RunningTask {
  private final String title;
  private final Executor ui;
  private final ReadOnlyStringWrapper message = new ReadOnlyStringWrapper("");
  private final ReadOnlyDoubleWrapper fraction =
      new ReadOnlyDoubleWrapper(TaskProgressReporter.UNKNOWN);
  private final BooleanProperty ended = new SimpleBooleanProperty(false);
  private volatile boolean cancelled;
  private @Nullable Thread worker;

  RunningTask(String title, Executor ui) {
    this.title = title;
    this.ui = ui;
  }

  public String title() {
    return title;
  }

  public ReadOnlyStringProperty message() {
    return message.getReadOnlyProperty();
  }

  /** Progress from 0 to 1, or {@link TaskProgressReporter#UNKNOWN}. */
  public ReadOnlyDoubleProperty fraction() {
    return fraction.getReadOnlyProperty();
  }

  /**
   * Runs an action when the task ends in any way, before the handlers of its outcome. Use it on the
   * JavaFX thread.
   */
  public void onEnd(Runnable then) {
    if (ended.get()) {
      then.run();
    } else {
      ended.addListener((property, before, now) -> then.run());
    }
  }

  /** Ends the task at once, even if its thread needs longer. Its outcome is discarded. */
  public void cancel() {
    interrupt();
    ui.execute(this::end);
  }

  private synchronized void interrupt() {
    cancelled = true;
    if (worker != null) {
      worker.interrupt();
    }
  }

  public boolean isCancelled() {
    return cancelled;
  }

  /** Returns false if the task was cancelled before. */
  synchronized boolean attachThread() {
    worker = Thread.currentThread();
    return !isCancelled();
  }

  /** Releases the thread, which then works for other tasks and must not be interrupted. */
  synchronized void detachThread() {
    worker = null;
    if (Thread.interrupted()) {
      cancelled = true;
    }
  }

  void publish(double newFraction, String newMessage) {
    fraction.set(newFraction);
    message.set(newMessage);
  }

  void end() {
    ended.set(true);
  }
}
