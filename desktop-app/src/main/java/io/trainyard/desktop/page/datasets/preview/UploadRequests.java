package io.trainyard.desktop.page.datasets.preview;

import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.RunningTask;
import io.trainyard.desktop.task.TaskRunner;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;

/**
 * Sends one request about uploads at a time. What the user asks for meanwhile waits, and is given
 * up if a request about the same upload fails or is cancelled. Use it on the JavaFX thread.
 */
final class UploadRequests {
  private final TaskRunner tasks;
  private final ReadOnlyBooleanWrapper busy = new ReadOnlyBooleanWrapper(false);
  private final List<Waiting> waiting = new ArrayList<>();

  private record Waiting(StagedUpload upload, Consumer<StagedUpload> action) {
    boolean isAbout(StagedUpload other) {
      return upload.id().equals(other.id());
    }
  }

  UploadRequests(TaskRunner tasks) {
    this.tasks = tasks;
  }

  ReadOnlyBooleanProperty busy() {
    return busy.getReadOnlyProperty();
  }

  /** The action gets the upload as the requests before it have left it. */
  void inTurn(StagedUpload upload, Consumer<StagedUpload> action) {
    waiting.add(new Waiting(upload, action));
    goOn();
  }

  void changed(StagedUpload now) {
    waiting.replaceAll(entry -> entry.isAbout(now) ? new Waiting(now, entry.action()) : entry);
  }

  void giveUp(StagedUpload upload) {
    waiting.removeIf(entry -> entry.isAbout(upload));
  }

  /** Starts a request. Only an action that {@link #inTurn} runs may call it. */
  <T> RunningTask start(StagedUpload upload, BackgroundTask<T> task) {
    busy.set(true);
    RunningTask running =
        tasks.start(
            new BackgroundTask<T>(
                task.title(),
                task.work(),
                task.listed(),
                answer -> end(() -> task.onSuccess().accept(answer)),
                failure -> {
                  giveUp(upload);
                  end(() -> task.onFailure().accept(failure));
                }));
    running.onEnd(() -> {
      if (running.isCancelled()) {
        end(() -> giveUp(upload));
      }
    });
    return running;
  }

  private void end(Runnable outcome) {
    try {
      outcome.run();
    } finally {
      busy.set(false);
    }
    goOn();
  }

  private void goOn() {
    while (!busy.get() && !waiting.isEmpty()) {
      Waiting next = waiting.remove(0);
      next.action().accept(next.upload());
    }
  }
}
