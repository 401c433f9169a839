package io.trainyard.store.log;

import org.jspecify.annotations.Nullable;

/** The log cannot be read or written at the moment. Trying again may help. */
public class LogException extends RuntimeException {
  public LogException(@Nullable String message, @Nullable Throwable cause) {
    super(message, cause);
  }

  /** {@link LogReader#wakeup} was called, or the thread was interrupted. */
  public static final class Interrupted extends LogException {
    public Interrupted(@Nullable Throwable cause) {
      super("interrupted", cause);
    }
  }

  /** A reader's position is outside the records that the log has. */
  public static final class OffsetGone extends LogException {
    public OffsetGone(@Nullable String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }

  /** Another process reads the tasks under the same worker id. */
  public static final class Fenced extends LogException {
    public Fenced(Throwable cause) {
      super(cause.getMessage(), cause);
    }
  }
}
