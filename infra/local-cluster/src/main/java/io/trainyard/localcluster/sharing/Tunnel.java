package io.trainyard.localcluster.sharing;

import io.trainyard.localcluster.port.PortGuard;
import io.trainyard.system.tls.PinnedCertificate;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Offers the services of another computer's cluster on loopback addresses of this one, and forwards
 * each connection through the gateway. Thread-safe.
 */
final class Tunnel {
  private static final Logger LOG = LoggerFactory.getLogger(Tunnel.class);

  static final Duration PING_INTERVAL = Duration.ofSeconds(2);
  private static final Duration SEARCH_INTERVAL = Duration.ofMillis(500);

  /** Without a link, a client waits this long for one. That slows down its attempts, too. */
  private static final long LINK_WAIT_SECONDS = 2;

  private final Path joinedCluster;
  private final SSLSocketFactory sockets;
  private final ExecutorService threads;
  private final LongSupplier nanos;
  private final Runnable failure;

  /** The future is incomplete while the gateway cannot be reached. Only pings try then. */
  private volatile CompletableFuture<TunnelLink> link = new CompletableFuture<>();

  private volatile @Nullable String lastProblem;

  /**
   * @param joinedCluster the file, which is read for each ping, because the address of the cluster
   *     can change
   * @param failure called when a service can no longer be offered
   */
  Tunnel(Path joinedCluster, ExecutorService threads, LongSupplier nanos, Runnable failure)
      throws IOException {
    this.joinedCluster = joinedCluster;
    this.sockets = PinnedCertificate.socketsFor(JoinedCluster.read(joinedCluster).fingerprint());
    this.threads = threads;
    this.nanos = nanos;
    this.failure = failure;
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
    try {
      socket.setTcpNoDelay(true);
      link.get(LINK_WAIT_SECONDS, TimeUnit.SECONDS).forward(socket, service);
    } catch (IOException | GatewayRefusal | ExecutionException | TimeoutException e) {
      LOG.atDebug().setCause(e).addKeyValue("service", service).log("cannot connect");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      Relay.close(socket);
    }
  }

  /** Keeps the link alive, or looks for a new one. Returns the time until the next call. */
  Duration ping() {
    CompletableFuture<TunnelLink> current = link;
    try {
      JoinedCluster cluster = JoinedCluster.read(joinedCluster);
      if (!current.isDone()) {
        current.complete(new TunnelLink(cluster, sockets, threads, nanos));
        LOG.atInfo().addKeyValue("host", current.join().host()).log("the cluster answers");
      } else if (!current.join().leadsTo(cluster) || !current.join().ping()) {
        drop(current.join(), "an address has changed");
      }
      lastProblem = null;
    } catch (IOException | GatewayRefusal e) {
      logOnce(String.valueOf(e.getMessage()));
      // The gateway would refuse again, so asking more often does not help.
      if (e instanceof GatewayRefusal) {
        return PING_INTERVAL;
      }
    }
    return link.isDone() ? PING_INTERVAL : SEARCH_INTERVAL;
  }

  /** After a network failure, clients would wait for an answer for minutes if nobody closed. */
  void closeIfSilent() {
    CompletableFuture<TunnelLink> current = link;
    if (current.isDone() && current.join().isSilent()) {
      drop(current.join(), "the cluster is silent");
    }
  }

  private synchronized void drop(TunnelLink failed, String why) {
    if (link.isDone() && link.join().equals(failed)) {
      link = new CompletableFuture<>();
      LOG.warn("all connections are closed, because {}", why);
      failed.close();
    }
  }

  private void logOnce(String problem) {
    if (!problem.equals(lastProblem)) {
      lastProblem = problem;
      LOG.warn("the cluster cannot be reached: {}", problem);
    }
  }
}
