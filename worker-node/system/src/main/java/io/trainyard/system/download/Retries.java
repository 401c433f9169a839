package io.trainyard.system.download;

import io.trainyard.system.download.DownloadException.Kind;
import io.trainyard.system.download.DownloadException.Server;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Decides for one download whether and when another try follows. For one thread. */
final class Retries {
  /** A server that was reached always gets this many more tries. */
  private static final int MIN_RETRIES = 4;

  private static final int PAUSE_DOUBLINGS = 4;
  private static final int TIMEOUT_DOUBLINGS = 2;

  private final Patience patience;
  private final Duration firstPause;
  private final LongSupplier nanoTime;
  private long since;
  private long reached;
  private int failures;
  private int silences;
  private boolean contact;

  /**
   * @param bytes what an earlier download has left
   */
  Retries(Patience patience, Duration firstPause, long bytes, LongSupplier nanoTime) {
    this.patience = patience;
    this.firstPause = firstPause;
    this.nanoTime = nanoTime;
    this.since = nanoTime.getAsLong();
    this.reached = bytes;
  }

  /** The timeout grows, because some mirrors fetch the whole file before they send a byte. */
  Duration answerTimeout(Duration usual) {
    return usual.multipliedBy(1L << Math.min(silences, TIMEOUT_DOUBLINGS));
  }

  /**
   * The pause before the next try, which is zero if the failed one has brought new bytes.
   *
   * @throws DownloadException if no try follows
   */
  Duration pauseAfter(DownloadException failure, long bytes) throws DownloadException {
    boolean unreachable =
        failure.server() == Server.UNREACHABLE || failure.server() == Server.CUT_OFF;
    contact |= !unreachable;
    // A Wi-Fi that comes back may first show its login page, with a certificate of its own.
    if (failure.kind() != Kind.TEMPORARY && !(unreachable && contact)) {
      throw failure;
    }
    if (bytes > reached) {
      reached = bytes;
      since = nanoTime.getAsLong();
      failures = 0;
      return Duration.ZERO;
    }
    requirePatience(failure);
    silences += failure.server() == Server.SILENT ? 1 : 0;
    Duration own = firstPause.multipliedBy(1L << Math.min(failures++, PAUSE_DOUBLINGS));
    return own.compareTo(failure.retryAfter()) > 0 ? own : failure.retryAfter();
  }

  private void requirePatience(DownloadException failure) throws DownloadException {
    Duration waited = Duration.ofNanos(nanoTime.getAsLong() - since);
    if (!contact && waited.compareTo(patience.unreachable()) >= 0) {
      throw failure;
    }
    if (failure.retryAfter().compareTo(patience.withoutBytes()) > 0) {
      throw failure.withMessage(
          "it is busy and asks to wait %d minutes"
              .formatted(failure.retryAfter().plusSeconds(59).toMinutes()));
    }
    if (contact && failures >= MIN_RETRIES && waited.compareTo(patience.withoutBytes()) >= 0) {
      throw failure.withMessage(
          reached == 0
              ? "%d tries have failed (%s)".formatted(failures + 1, failure.getMessage())
              : "the download broke off after %s (%s)".formatted(size(), failure.getMessage()));
    }
  }

  private String size() {
    return reached < 1_000_000 ? reached + " bytes" : reached / 1_000_000 + " MB";
  }
}
