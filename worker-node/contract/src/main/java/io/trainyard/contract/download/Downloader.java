package io.trainyard.contract.download;

import io.trainyard.contract.download.DownloadException.Kind;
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

  /** Together, the pauses outlast a short loss of the network: 1, 2, 4 and 8 s. */
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);

  private static final int RETRIES = 4;

  private final RangeRequests requests;
  private final Duration stallTimeout;
  private final Duration firstPause;

  /**
   * @param environment the variables that name proxies and certificate authorities
   */
  public Downloader(Map<String, String> environment) {
    this(environment, STALL_TIMEOUT, FIRST_PAUSE);
  }

  /**
   * @param stallTimeout the longest wait for the next bytes
   * @param firstPause between two tries that bring no new bytes; it doubles each time
   */
  public Downloader(Map<String, String> environment, Duration stallTimeout, Duration firstPause) {
    this.requests =
        new RangeRequests(new ProxyVariables(environment), new TrustedAuthorities(environment));
    this.stallTimeout = stallTimeout;
    this.firstPause = firstPause;
  }

  /**
   * Without this, Java sends no password to the proxy of an HTTPS address. It reads the property
   * once, when the process makes its first HTTP client.
   */
  public static void allowProxyPasswords() {
    System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
  }

  /** Whether this class can request the address. */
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
    try (RangeRequests.Response response = requests.get(address, 0, PROBE_TIMEOUT)) {
      if (response.isWebPage()) {
        throw PartFile.webPage();
      }
    }
  }

  /**
   * A failure leaves nothing. An interruption leaves the part file, where the next call resumes.
   */
  public void fetch(Download download, Download.Progress progress)
      throws DownloadException, InterruptedException {
    Path folder = Objects.requireNonNull(download.target().getParent());
    try {
      Files.createDirectories(folder);
      fetchOrDelete(download, new PartFile(download, progress));
    } catch (DownloadException e) {
      throw e;
    } catch (ClosedByInterruptException e) {
      throw interrupted(e);
    } catch (IOException e) {
      throw new DownloadException(Kind.DISK, DiskErrors.describe(folder, e), e);
    }
  }

  private void fetchOrDelete(Download download, PartFile part)
      throws IOException, InterruptedException {
    try {
      boolean resumed = part.bytes() > 0;
      receiveAll(download, part);
      if (download.check().passes(download.part())) {
        Files.move(download.part(), download.target(), StandardCopyOption.ATOMIC_MOVE);
      } else if (resumed) {
        // What an earlier process left may be damaged, or from another server.
        Files.delete(download.part());
        fetchOrDelete(download, part);
      } else {
        throw part.wrong("the file that it sends has a wrong checksum");
      }
    } catch (ClosedByInterruptException e) {
      throw e;
    } catch (IOException e) {
      Files.deleteIfExists(download.part());
      throw e;
    }
  }

  /** Only a download that has begun is tried again, so a missing network is reported at once. */
  private void receiveAll(Download download, PartFile part)
      throws IOException, InterruptedException {
    boolean complete = advance(download, part, part.bytes());
    while (!complete) {
      complete = resume(download, part, part.bytes());
    }
  }

  private boolean resume(Download download, PartFile part, long reached)
      throws IOException, InterruptedException {
    for (int retries = 0; ; retries++) {
      try {
        return advance(download, part, reached);
      } catch (DownloadException e) {
        if (e.kind() != Kind.TEMPORARY) {
          throw e;
        }
        if (retries == RETRIES) {
          throw new DownloadException(
              Kind.FINAL,
              "the download broke off after %s (%s)".formatted(size(reached), e.getMessage()),
              e);
        }
      }
      CountDownLatch due = new CountDownLatch(1);
      CompletableFuture.delayedExecutor(
              firstPause.toMillis() << retries, TimeUnit.MILLISECONDS, Runnable::run)
          .execute(due::countDown);
      due.await();
    }
  }

  /** Returns false after a break beyond the position that was reached before. */
  private boolean advance(Download download, PartFile part, long reached)
      throws IOException, InterruptedException {
    try (var response = requests.get(download.from(), part.bytes(), stallTimeout)) {
      part.receive(response, stallTimeout);
      return true;
    } catch (DownloadException e) {
      if (e.kind() == Kind.TEMPORARY && part.bytes() > reached) {
        return false;
      }
      throw e;
    }
  }

  private static String size(long bytes) {
    return bytes < 1_000_000 ? bytes + " bytes" : bytes / 1_000_000 + " MB";
  }

  private static InterruptedException interrupted(Exception cause) {
    InterruptedException interrupted = new InterruptedException();
    interrupted.initCause(cause);
    return interrupted;
  }
}
