package io.trainyard.system.download;

import io.trainyard.system.download.DownloadException.Kind;
import io.trainyard.system.download.DownloadException.Server;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Downloads files, and resumes after a break. A target appears only complete and checked. Blocking;
 * thread-safe, with one download at a time for each target.
 */
public final class Downloader {
  private static final Duration STALL_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);

  /** How long retries last by default, as a multiple of the first pause. This gives a minute. */
  private static final int USUAL_PAUSES = 60;

  private final RangeRequests requests;
  private final Duration stallTimeout;
  private final Duration firstPause;
  private final Patience patience;
  private final Optional<ServerToken> token;

  /**
   * @param environment the variables that name proxies and certificate authorities
   */
  public Downloader(Map<String, String> environment) {
    this(environment, STALL_TIMEOUT, FIRST_PAUSE);
  }

  /**
   * @param stallTimeout the longest wait for the next bytes
   * @param firstPause between two tries that bring no new bytes; it doubles four times
   */
  public Downloader(Map<String, String> environment, Duration stallTimeout, Duration firstPause) {
    this(
        new RangeRequests(new Connections(environment)),
        stallTimeout,
        firstPause,
        new Patience(Duration.ZERO, firstPause.multipliedBy(USUAL_PAUSES)),
        Optional.empty());
  }

  private Downloader(
      RangeRequests requests,
      Duration stallTimeout,
      Duration firstPause,
      Patience patience,
      Optional<ServerToken> token) {
    this.requests = requests;
    this.stallTimeout = stallTimeout;
    this.firstPause = firstPause;
    this.patience = patience;
    this.token = token;
  }

  /**
   * Sets how long retries last. By default, a missing network fails at once, and other faults after
   * a minute.
   */
  public Downloader withPatience(Patience other) {
    return new Downloader(requests, stallTimeout, firstPause, other, token);
  }

  /** Sends a bearer token to this server and to no other. An empty one is left out. */
  public Downloader withToken(URI server, String secret) {
    return new Downloader(
        requests, stallTimeout, firstPause, patience, ServerToken.of(server, secret));
  }

  /** Returns whether this class can request the address. */
  public static boolean isWebAddress(URI address) {
    return String.valueOf(address.getScheme()).matches("(?i)https?")
        && address.getHost() != null
        && address.getPort() <= 65_535;
  }

  /** Parses an address that this class can request. The message does not repeat it. */
  public static URI address(String text) throws DownloadException {
    String invalid = "the address is not one such as https://mirror.example";
    try {
      return Optional.of(new URI(text))
          .filter(Downloader::isWebAddress)
          .orElseThrow(() -> new DownloadException(Kind.FINAL, invalid));
    } catch (URISyntaxException e) {
      throw new DownloadException(Kind.FINAL, invalid, e);
    }
  }

  /** Throws, within a few seconds, unless the server begins to send the file. */
  public void probe(URI address) throws DownloadException, InterruptedException {
    probeOnce(address, PROBE_TIMEOUT);
  }

  /** Like {@link #probe(URI)}, but retries a server that cannot be reached until the time limit. */
  public void probe(URI address, Duration limit) throws DownloadException, InterruptedException {
    long deadline = System.nanoTime() + limit.toNanos();
    while (true) {
      try {
        probeOnce(address, RangeRequests.until(deadline));
        return;
      } catch (DownloadException e) {
        boolean lost = e.kind() == Kind.TEMPORARY && e.server() == Server.UNREACHABLE;
        // A last try without time for its answer would take the server for a slow one.
        if (!lost
            || RangeRequests.until(deadline).compareTo(firstPause.plus(limit.dividedBy(8))) < 0) {
          throw e;
        }
      }
      pause(firstPause);
    }
  }

  private void probeOnce(URI address, Duration timeout)
      throws DownloadException, InterruptedException {
    try (Response response = requests.get(address, 0, token, timeout)) {
      if (response.isWebPage()) {
        throw PartFile.webPage();
      }
    }
  }

  /**
   * A failure or an interruption leaves the part file, where the next call resumes, unless its
   * bytes are wrong or the disk has failed.
   */
  public void fetch(Download download, Download.Progress progress)
      throws DownloadException, InterruptedException {
    Path folder = Objects.requireNonNull(download.target().getParent());
    try {
      Files.createDirectories(folder);
      fetchOrDelete(download, progress);
    } catch (DownloadException e) {
      throw e;
    } catch (ClosedByInterruptException e) {
      throw interrupted(e);
    } catch (IOException e) {
      throw new DownloadException(Kind.DISK, DiskErrors.describe(folder, e), e);
    }
  }

  private void fetchOrDelete(Download download, Download.Progress progress)
      throws IOException, InterruptedException {
    PartFile part = new PartFile(download, progress);
    try {
      boolean resumed = part.bytes() > 0;
      if (part.bytes() < download.maxBytes()) {
        receiveAll(download, part, progress);
      }
      if (download.check().passes(download.part())) {
        PatientFiles.move(download.part(), download.target(), StandardCopyOption.ATOMIC_MOVE);
      } else if (resumed) {
        // What an earlier process left may be damaged, or from another server.
        PatientFiles.delete(download.part());
        fetchOrDelete(download, progress);
      } else {
        throw part.discard("the file that it sends has a wrong checksum");
      }
    } catch (ClosedByInterruptException | DownloadException e) {
      throw e;
    } catch (IOException e) {
      // A full disk would also stop Kafka and Cassandra.
      PatientFiles.delete(download.part());
      throw e;
    }
  }

  private void receiveAll(Download download, PartFile part, Download.Progress progress)
      throws IOException, InterruptedException {
    Retries retries = new Retries(patience, firstPause, part.bytes(), System::nanoTime);
    while (true) {
      Duration timeout = retries.answerTimeout(stallTimeout);
      try (Response response = requests.get(download.from(), part.bytes(), token, timeout)) {
        part.receive(response, stallTimeout);
        return;
      } catch (DownloadException e) {
        Duration pause = retries.pauseAfter(e, part.bytes());
        if (!pause.isZero()) {
          progress.waiting(part.bytes(), pause, e);
          pause(pause);
        }
      }
    }
  }

  private static void pause(Duration time) throws InterruptedException {
    CountDownLatch due = new CountDownLatch(1);
    CompletableFuture.delayedExecutor(time.toNanos(), TimeUnit.NANOSECONDS, Runnable::run)
        .execute(due::countDown);
    due.await();
  }

  static InterruptedException interrupted(Exception cause) {
    InterruptedException interrupted = new InterruptedException();
    interrupted.initCause(cause);
    return interrupted;
  }
}
