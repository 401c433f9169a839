package io.trainyard.localcluster.readiness;

import io.trainyard.localcluster.sharing.Relay;
import io.trainyard.system.port.PortOwners;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The connection over which a service is checked. It stays open while the checks succeed, because
 * finding the owner of a port costs far more than a check. Thread-safe.
 */
final class ServiceConnection {

  private static final int LIMIT_MILLIS = 2000;

  private final InetSocketAddress address;
  private final AtomicReference<@Nullable Socket> kept = new AtomicReference<>();

  /** Messages to the service, and whether its answers are right. Reads the answers to their end. */
  @FunctionalInterface
  interface Exchange {
    boolean run(DataInputStream in, DataOutputStream out) throws IOException;
  }

  ServiceConnection(String host, int port) {
    this.address = new InetSocketAddress(host, port);
  }

  /**
   * Returns false if nothing or another user's program listens, the answer is wrong, or it takes
   * too long.
   *
   * @param login comes first on a new connection
   */
  boolean succeeds(Exchange login, Exchange check) {
    Socket known = kept.getAndSet(null);
    Socket socket = known == null ? new Socket() : known;
    boolean right;
    try {
      right = (known != null || (connect(socket) && run(login, socket))) && run(check, socket);
    } catch (IOException e) {
      right = false;
    }
    Relay.close(right ? kept.getAndSet(socket) : socket);
    return right;
  }

  /** Closes the connection; the next check opens a new one. */
  void close() {
    Relay.close(kept.getAndSet(null));
  }

  private boolean connect(Socket socket) throws IOException {
    socket.setSoTimeout(LIMIT_MILLIS);
    return PortOwners.ofThisComputer().connectToOwn(socket, address, LIMIT_MILLIS);
  }

  private static boolean run(Exchange exchange, Socket socket) throws IOException {
    return exchange.run(
        new DataInputStream(socket.getInputStream()),
        new DataOutputStream(socket.getOutputStream()));
  }
}
