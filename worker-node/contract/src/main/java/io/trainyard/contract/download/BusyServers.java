package io.trainyard.contract.download;

import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** The servers that have asked clients to wait, so that no other request comes too early. */
final class BusyServers {
  /** A wrong header must not keep a server out until the process ends. */
  private static final Duration LONGEST = Duration.ofHours(1);

  private final Map<String, Long> busyUntil = new ConcurrentHashMap<>();
  private final LongSupplier nanoTime;

  BusyServers(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  void remember(URI address, Duration wait) {
    long nanos = (wait.compareTo(LONGEST) < 0 ? wait : LONGEST).toNanos();
    busyUntil.put(address.getAuthority(), nanoTime.getAsLong() + nanos);
  }

  void requireReady(URI address) throws DownloadException {
    Long until = busyUntil.get(address.getAuthority());
    long left = until == null ? 0 : until - nanoTime.getAsLong();
    if (left > 0) {
      throw DownloadException.busy("it is busy", Duration.ofNanos(left));
    }
  }
}
