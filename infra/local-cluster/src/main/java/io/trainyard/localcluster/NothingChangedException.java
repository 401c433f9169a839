package io.trainyard.localcluster;

import org.jspecify.annotations.Nullable;

/** A refusal or a failure after which the data is as before. Its message ends by saying so. */
public final class NothingChangedException extends LocalClusterException {
  private final String reason;

  public NothingChangedException(String reason, @Nullable Throwable cause) {
    super(reason + " Nothing has changed.");
    this.reason = reason;
    initCause(cause);
  }

  /** Returns only what went wrong, for a client that words the consequences itself. */
  public String reason() {
    return reason;
  }
}
