package io.trainyard.localcluster.sharing;

import io.trainyard.localcluster.home.Secrets;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLSocketFactory;

/**
 * The connections to the gateway between two failures of the network. A failure closes them all,
 * because TCP would otherwise wait about as long again as the failure has lasted. Thread-safe.
 */
final class TunnelLink {
  static final Duration SILENCE = Duration.ofSeconds(10);

  /** After a failure, all clients connect at once, and each handshake costs both computers time. */
  static final int MAX_HANDSHAKES = 8;

  private static final long TURN_SECONDS = 5;

  private final String id = Secrets.random();
  private final Semaphore handshakes = new Semaphore(MAX_HANDSHAKES, true);
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private final JoinedCluster cluster;
  private final GatewayClient gateway;
  private final InetAddress ownAddress;
  private final Executor threads;
  private final LongSupplier nanos;
  private volatile long lastHeard;
  private volatile boolean closed;

  /** Finds an address at which the gateway answers, or throws. */
  TunnelLink(JoinedCluster cluster, SSLSocketFactory sockets, Executor threads, LongSupplier nanos)
      throws IOException {
    this.cluster = cluster;
    this.threads = threads;
    this.nanos = nanos;
    gateway = cluster.addresses().find(sockets);
    ownAddress = gateway.ping(cluster.membership().secret(), id);
    lastHeard = nanos.getAsLong();
  }

  String host() {
    return gateway.host();
  }

  boolean leadsTo(JoinedCluster current) {
    return cluster.addresses().equals(current.addresses());
  }

  /** Returns false if this computer has got another address, which its connections cannot use. */
  boolean ping() throws IOException {
    InetAddress now = gateway.ping(cluster.membership().secret(), id);
    heard();
    return now.equals(ownAddress);
  }

  /** Data counts like the answer to a ping, which can be late on a busy computer or a full link. */
  private void heard() {
    lastHeard = nanos.getAsLong();
  }

  boolean isSilent() {
    return nanos.getAsLong() - lastHeard > SILENCE.toNanos();
  }

  /** Connects a client with a service, and returns when their connection has ended. */
  void forward(Socket client, String service) throws IOException, InterruptedException {
    Socket remote = connect(service);
    List<Socket> both = List.of(client, remote);
    open.addAll(both);
    try {
      if (closed) {
        both.forEach(Relay::abort);
      } else {
        Relay.run(remote, client, threads, this::heard, () -> {});
      }
    } finally {
      both.forEach(open::remove);
    }
  }

  private Socket connect(String service) throws IOException, InterruptedException {
    if (!handshakes.tryAcquire(TURN_SECONDS, TimeUnit.SECONDS)) {
      throw new IOException("too many connections wait for the gateway");
    }
    try {
      if (closed) {
        throw new IOException("the link has failed");
      }
      return gateway.connect(cluster.membership().secret(), service, id);
    } finally {
      handshakes.release();
    }
  }

  /** Does not block: TLS sends a last message, for which a dead connection may have no room. */
  void close() {
    closed = true;
    open.forEach(socket -> threads.execute(() -> Relay.abort(socket)));
  }
}
