package io.trainyard.localcluster.sharing;

import io.trainyard.localcluster.port.PortGuard;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Offers the services of another computer's cluster on loopback addresses of this one, and forwards
 * each connection through the gateway. Thread-safe.
 */
final class Tunnel {
  private static final Logger LOG = LoggerFactory.getLogger(Tunnel.class);

  /** After a network failure, clients wait for an answer for minutes if nobody closes. */
  static final Duration SILENCE = Duration.ofSeconds(10);

  private final Path joinedCluster;
  private final ExecutorService threads;
  private final LongSupplier nanos;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private final Runnable failure;
  private volatile long lastAnswer;
  private volatile @Nullable String lastProblem;

  /**
   * @param joinedCluster the file, which is read for each connection, because the address of the
   *     cluster can change
   * @param failure called when a service can no longer be offered
   */
  Tunnel(Path joinedCluster, ExecutorService threads, LongSupplier nanos, Runnable failure) {
    this.joinedCluster = joinedCluster;
    this.threads = threads;
    this.nanos = nanos;
    this.failure = failure;
    this.lastAnswer = nanos.getAsLong();
  }

  /** Offers a service on an address of this computer. Throws if the port is in use. */
  void offer(String service, InetSocketAddress address) throws IOException {
    ServerSocket server = new ServerSocket();
    if (PortGuard.isSupported()) {
      server.setOption(StandardSocketOptions.SO_REUSEPORT, true);
    }
    server.bind(address, 128);
    threads.execute(() -> accept(service, server));
  }

  private void accept(String service, ServerSocket server) {
    while (true) {
      try {
        Socket socket = server.accept();
        threads.execute(() -> forward(service, socket));
      } catch (IOException e) {
        LOG.atError().setCause(e).addKeyValue("service", service).log("cannot accept connections");
        failure.run();
        return;
      }
    }
  }

  private void forward(String service, Socket socket) {
    open.add(socket);
    try {
      socket.setTcpNoDelay(true);
      JoinedCluster cluster = JoinedCluster.read(joinedCluster);
      Socket remote = cluster.gateway().connect(cluster.membership().secret(), service);
      Relay.run(socket, remote, threads);
    } catch (IOException | GatewayRefusal e) {
      LOG.atDebug().setCause(e).addKeyValue("service", service).log("cannot connect");
      Relay.close(socket);
    } finally {
      open.remove(socket);
    }
  }

  /** Checks whether the cluster can be reached. Closes all connections after a longer failure. */
  void ping() {
    try {
      JoinedCluster cluster = JoinedCluster.read(joinedCluster);
      var unused = cluster.gateway().ping(cluster.membership().secret());
      lastAnswer = nanos.getAsLong();
      lastProblem = null;
    } catch (IOException | GatewayRefusal e) {
      logOnce(String.valueOf(e.getMessage()));
      if (nanos.getAsLong() - lastAnswer > SILENCE.toNanos()) {
        open.forEach(Relay::abort);
      }
    }
  }

  private void logOnce(String problem) {
    if (!problem.equals(lastProblem)) {
      lastProblem = problem;
      LOG.warn("the cluster cannot be reached: {}", problem);
    }
  }
}
