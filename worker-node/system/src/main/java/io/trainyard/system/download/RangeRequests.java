package io.trainyard.system.download;

import io.trainyard.system.download.DownloadException.Kind;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Requests a file from a position on, and follows redirects. Blocking; thread-safe. */
final class RangeRequests {
  private static final int MAX_REDIRECTS = 10;
  private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);

  private final Connections connections;
  private final Clock clock = Clock.systemUTC();
  private final BusyServers busy = new BusyServers();

  RangeRequests(Connections connections) {
    this.connections = connections;
  }

  /**
   * Returns a response with the status 200 or 206. A server may ignore the position.
   *
   * @param timeout for the headers of all responses together
   */
  Response get(URI address, long position, Optional<ServerToken> token, Duration timeout)
      throws DownloadException, InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    URI current = address;
    for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
      Response response;
      try {
        busy.requireReady(current);
        response = connections.send(current, position, token, until(deadline));
      } catch (DownloadException e) {
        throw withHost(e, address, current);
      }
      int status = response.status();
      if (status == 200 || status == 206) {
        return response;
      }
      response.close();
      if (status == 416 && position > 0) {
        return get(address, 0, token, until(deadline));
      }
      // An expired token is refused even for a file that needs none.
      if ((status == 401 || status == 403) && token.isPresent()) {
        return get(address, position, Optional.empty(), until(deadline));
      }
      if (!REDIRECTS.contains(status)) {
        throw withHost(refused(current, response), address, current);
      }
      current = redirected(current, response);
    }
    throw new DownloadException(Kind.FINAL, "it redirects more than " + MAX_REDIRECTS + " times");
  }

  /** A firewall may allow the host that was asked, but not the one that has the file. */
  private static DownloadException withHost(DownloadException failure, URI asked, URI failed) {
    return failed.getHost().equalsIgnoreCase(asked.getHost())
        ? failure
        : failure.withMessage(
            "after a redirect to " + failed.getHost() + ", " + failure.getMessage());
  }

  static Duration until(long deadline) {
    return Duration.ofNanos(deadline - System.nanoTime());
  }

  private static URI redirected(URI from, Response response) throws DownloadException {
    String invalid = "it redirects to an invalid address";
    try {
      return Optional.ofNullable(response.headers().get("Location"))
          .map(from::resolve)
          .filter(Downloader::isWebAddress)
          .orElseThrow(() -> new DownloadException(Kind.FINAL, invalid));
    } catch (IllegalArgumentException e) {
      throw new DownloadException(Kind.FINAL, invalid, e);
    }
  }

  private DownloadException refused(URI address, Response response) {
    int status = response.status();
    if (status == 511) {
      return PartFile.webPage();
    }
    if (status != 408 && status != 429 && status < 500) {
      return new DownloadException(Kind.NOT_OFFERED, "it answered " + status);
    }
    Duration wait = RetryHeaders.waitOf(response.headers(), clock.instant());
    busy.remember(address, wait);
    return DownloadException.busy("it answered " + status, wait);
  }

  /** The servers that have asked clients to wait, so that no other request comes too early. */
  private static final class BusyServers {
    /** A wrong header must not keep a server out until the process ends. */
    private static final Duration LONGEST = Duration.ofHours(1);

    private final Map<String, Long> busyUntil = new ConcurrentHashMap<>();

    void remember(URI address, Duration wait) {
      long nanos = (wait.compareTo(LONGEST) < 0 ? wait : LONGEST).toNanos();
      busyUntil.put(address.getAuthority(), System.nanoTime() + nanos);
    }

    void requireReady(URI address) throws DownloadException {
      Long until = busyUntil.get(address.getAuthority());
      long left = until == null ? 0 : until - System.nanoTime();
      if (left > 0) {
        throw DownloadException.busy("it is busy", Duration.ofNanos(left));
      }
    }
  }
}
