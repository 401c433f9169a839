package io.trainyard.desktop.task;

import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * Blocking work and the handlers of its outcome. Immutable; {@link TaskRunner#start} starts it.
 *
 * @param title translated title
 * @param listed whether the status bar shows the progress and a button to cancel
 * @param onSuccess receives the result on the JavaFX thread, unless cancelled
 * @param onFailure receives the exception on the JavaFX thread, unless cancelled
 */
public record BackgroundTask<T>(
    String title,
    BlockingWork<T> work,
    boolean listed,
    Consumer<? super T> onSuccess,
    Consumer<? super Exception> onFailure) {

  /** A task that the status bar shows. */
  public static <T> Draft<T> of(String title, BlockingWork<T> work) {
    return new Draft<>(title, work, true);
  }

  /** A short task that the status bar does not show. */
  public static <T> Draft<T> unlisted(String title, BlockingWork<T> work) {
    return new Draft<>(title, work, false);
  }

  public record Draft<T>(String title, BlockingWork<T> work, boolean listed) {
    public DraftWithResult<T> onSuccess(Consumer<? super T> listener) {
      return new DraftWithResult<>(this, listener);
    }
  }

  public record DraftWithResult<T>(Draft<T> draft, Consumer<? super T> onSuccess) {
    public BackgroundTask<T> onFailure(Consumer<? super Exception> listener) {
      return new BackgroundTask<>(draft.title, draft.work, draft.listed, onSuccess, listener);
    }

    /** Only logs a failure, for something that the user can do without. */
    public BackgroundTask<T> orLog(String sentence) {
      return onFailure(
          failure -> LoggerFactory.getLogger(BackgroundTask.class).debug(sentence, failure));
    }
  }
}
