package io.trainyard.desktop.task;

/**
 * Repeats one request, never twice at a time. If data changed while a request was running, its
 * answer is discarded and the request repeated. Use it on the JavaFX thread.
 */
public final class CoalescingRequest<T> {
  private final TaskRunner tasks;
  private final BackgroundTask<T> task;
  private boolean running;
  private boolean outdated;

  /** Sends nothing yet. The handlers of the task receive only current answers. */
  public CoalescingRequest(TaskRunner tasks, BackgroundTask<T> task) {
    this.tasks = tasks;
    this.task = task;
  }

  /** Sends the request, unless one is running. */
  public void request() {
    if (running) {
      return;
    }
    running = true;
    outdated = false;
    tasks
        .start(
            new BackgroundTask<>(
                task.title(),
                task.work(),
                task.listed(),
                answer -> receive(() -> task.onSuccess().accept(answer)),
                failure -> receive(() -> task.onFailure().accept(failure))))
        .onEnd(() -> running = false);
  }

  /** Marks the answer of a running request as outdated. Sends nothing by itself. */
  public void invalidate() {
    outdated = true;
  }

  private void receive(Runnable handler) {
    if (outdated) {
      request();
    } else {
      handler.run();
    }
  }
}
