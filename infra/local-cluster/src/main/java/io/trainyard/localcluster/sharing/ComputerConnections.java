package io.trainyard.localcluster.sharing;

import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The open connections of each joined computer. A computer whose network failed cannot close them,
 * so they are closed when it falls silent, or comes back with a new {@link TunnelLink}.
 * Thread-safe.
 */
final class ComputerConnections {
  static final Duration SILENCE = Duration.ofSeconds(15);

  /** For each computer, its connections with the ids of their links. */
  private final Map<String, Map<Socket, String>> open = new HashMap<>();

  private final Map<String, Long> lastHeard = new HashMap<>();
  private final LongSupplier nanos;

  ComputerConnections(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** Data counts like a ping, which can be late on a busy computer or a full link. */
  synchronized void heard(String computer) {
    lastHeard.put(computer, nanos.getAsLong());
  }

  /**
   * Closes the connections of the computer's other links.
   *
   * @param link empty if the ping is not from a tunnel
   */
  void pinged(String computer, String link) {
    heard(computer);
    if (!link.isEmpty()) {
      close(computer, other -> !other.equals(link));
    }
  }

  synchronized void opened(String computer, String link, Socket socket) {
    heard(computer);
    open.computeIfAbsent(computer, name -> new HashMap<>()).put(socket, link);
  }

  synchronized void closed(String computer, Socket socket) {
    open.getOrDefault(computer, new HashMap<>()).remove(socket);
  }

  void closeAll(String computer) {
    close(computer, link -> true);
  }

  private void close(String computer, Predicate<String> ofLink) {
    List<Socket> sockets;
    synchronized (this) {
      sockets =
          open.getOrDefault(computer, Map.of()).entrySet().stream()
              .filter(connection -> ofLink.test(connection.getValue()))
              .map(Map.Entry::getKey)
              .toList();
    }
    sockets.forEach(Relay::abort);
  }

  /** Closes the connections of computers that have sent nothing for a while. */
  void closeSilent() {
    List<String> silent;
    synchronized (this) {
      silent =
          lastHeard.entrySet().stream()
              .filter(heard -> nanos.getAsLong() - heard.getValue() > SILENCE.toNanos())
              .map(Map.Entry::getKey)
              .toList();
      silent.forEach(lastHeard::remove);
    }
    silent.forEach(this::closeAll);
  }
}
