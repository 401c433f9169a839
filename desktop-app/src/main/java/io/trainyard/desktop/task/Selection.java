package io.trainyard.desktop.task;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Ties late answers, those of tasks and dialogs, to what a view showed when it asked: they are
 * dropped once the selection has changed, even if it has changed back. The work itself goes on. Use
 * it on the JavaFX thread.
 */
public final class Selection {
  private long changes;

  /** Call it before anything else of the switch, because listeners may deliver answers. */
  public void changed() {
    changes++;
  }

  /** Tells later whether the selection is still the present one. */
  public BooleanSupplier unchanged() {
    long asked = changes;
    return () -> asked == changes;
  }

  /** Returns a task whose result and failure are dropped once the selection has changed. */
  public <T> BackgroundTask<T> guard(BackgroundTask<T> task) {
    Consumer<T> onSuccess = guardAnswer(task.onSuccess());
    Consumer<Exception> onFailure = guardAnswer(task.onFailure());
    return new BackgroundTask<>(task.title(), task.work(), task.listed(), onSuccess, onFailure);
  }

  public <T> Consumer<T> guardAnswer(Consumer<? super T> handler) {
    BooleanSupplier current = unchanged();
    return answer -> {
      if (current.getAsBoolean()) {
        handler.accept(answer);
      }
    };
  }

  public Runnable guardAction(Runnable action) {
    Consumer<Runnable> guarded = guardAnswer(Runnable::run);
    return () -> guarded.accept(action);
  }
}
