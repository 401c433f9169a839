package io.trainyard.system.download;

import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A download has failed. The message is part of a sentence, without a full stop. */
public final class DownloadException extends IOException {
  private static final long serialVersionUID = 1L;

  /** The kinds of failure, by what may help. */
  public enum Kind {
    /** Another try may help. */
    TEMPORARY,
    /** Another address on the same server may help. */
    NOT_OFFERED,
    /** This computer's disk needs more room. */
    DISK,
    FINAL
  }

  /** What the failure tells about the server. */
  public enum Server {
    /** No connection was made, or something else answered in its place. */
    UNREACHABLE,
    /** The connection ended without an answer: for a moment, or because a firewall ends each. */
    CUT_OFF,
    /** Its answer did not begin in time. */
    SILENT,
    /** It has answered that it cannot send the file now. */
    BUSY,
    /** It has answered in another way, or the failure is not about it. */
    ANSWERED
  }

  private final Kind kind;
  private final Server server;
  private final Duration retryAfter;

  public DownloadException(Kind kind, String message) {
    this(kind, message, null);
  }

  DownloadException(Kind kind, String message, @Nullable Throwable cause) {
    this(kind, Server.ANSWERED, Duration.ZERO, message, cause);
  }

  private DownloadException(
      Kind kind, Server server, Duration retryAfter, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.kind = kind;
    this.server = server;
    this.retryAfter = retryAfter;
  }

  static DownloadException unreachable(Kind kind, String message, @Nullable Throwable cause) {
    return new DownloadException(kind, Server.UNREACHABLE, Duration.ZERO, message, cause);
  }

  static DownloadException cutOff(String message, Throwable cause) {
    return new DownloadException(Kind.TEMPORARY, Server.CUT_OFF, Duration.ZERO, message, cause);
  }

  static DownloadException silent(String message, Throwable cause) {
    return new DownloadException(Kind.TEMPORARY, Server.SILENT, Duration.ZERO, message, cause);
  }

  static DownloadException busy(String message, Duration retryAfter) {
    return new DownloadException(Kind.TEMPORARY, Server.BUSY, retryAfter, message, null);
  }

  /** The same failure in other words. */
  DownloadException withMessage(String message) {
    return new DownloadException(kind, server, retryAfter, message, this);
  }

  public Server server() {
    return server;
  }

  /** How long the server has asked to be left alone; zero if it has not. */
  Duration retryAfter() {
    return retryAfter;
  }

  public Kind kind() {
    return kind;
  }

  @Override
  public String getMessage() {
    return String.valueOf(super.getMessage());
  }
}
