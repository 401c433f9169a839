package io.trainyard.contract.download;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A download has failed. The message is part of a sentence, without a full stop. */
public final class DownloadException extends IOException {
  private static final long serialVersionUID = 1L;

  /** What may help. */
  public enum Kind {
    /** Another try. */
    TEMPORARY,
    /** Another address on the same server. */
    NOT_OFFERED,
    /** Room on this computer's disk. */
    DISK,
    FINAL
  }

  private final Kind kind;

  public DownloadException(Kind kind, String message) {
    this(kind, message, null);
  }

  DownloadException(Kind kind, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.kind = kind;
  }

  public Kind kind() {
    return kind;
  }

  @Override
  public String getMessage() {
    return String.valueOf(super.getMessage());
  }
}
