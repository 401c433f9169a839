package io.trainyard.localcluster.sharing;

import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * The open connections of each joined computer. A computer whose network failed cannot close them,
 * so they are closed when it stops sending pings. Thread-safe.
 */
final class ComputerConnections {
  static final Duration SILENCE = Duration.ofSeconds(15);

  private final Map<String, Set<Socket>> open = new HashMap<>();
  private final Map<String, Long> lastPing = new HashMap<>();
  private final LongSupplier nanos;

  ComputerConnections(LongSupplier nanos) {
    this.nanos = nanos;
  }

  synchronized void pinged(String computer) {
    lastPing.put(computer, nanos.getAsLong());
  }

  synchronized void opened(String computer, Socket socket) {
    lastPing.putIfAbsent(computer, nanos.getAsLong());
    open.computeIfAbsent(computer, name -> new HashSet<>()).add(socket);
  }

  synchronized void closed(String computer, Socket socket) {
    open.getOrDefault(computer, new HashSet<>()).remove(socket);
  }

  void closeAll(String computer) {
    List<Socket> sockets;
    synchronized (this) {
      Set<Socket> of = open.remove(computer);
      sockets = of == null ? List.of() : List.copyOf(of);
      lastPing.remove(computer);
    }
    sockets.forEach(Relay::abort);
  }

  /** Closes the connections of computers that have not sent a ping for a while. */
  void closeSilent() {
    List<String> silent;
    synchronized (this) {
      silent =
          lastPing.entrySet().stream()
              .filter(ping -> nanos.getAsLong() - ping.getValue() > SILENCE.toNanos())
              .map(Map.Entry::getKey)
              .toList();
    }
    silent.forEach(this::closeAll);
  }
}
