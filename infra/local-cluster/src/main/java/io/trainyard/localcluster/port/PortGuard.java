package io.trainyard.localcluster.port;

import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceEndpoints;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps other users of this computer from listening on the ports of a local cluster, also while a
 * service restarts. Binds a socket to each port but does not listen. Linux then gives the port only
 * to sockets of the same user that share it, too, with SO_REUSEPORT. Does nothing on other systems.
 * Thread-safe.
 */
public final class PortGuard implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PortGuard.class);
  private static final boolean SUPPORTED = findSupport();

  private final Map<InetSocketAddress, SocketChannel> guarded = new HashMap<>();
  private final Set<InetSocketAddress> waiting = new HashSet<>();

  /** Whether this system has such guards, so that services must share their ports with them. */
  public static boolean isSupported() {
    return SUPPORTED;
  }

  private static boolean findSupport() {
    try (SocketChannel socket = SocketChannel.open()) {
      return isSupported(System.getProperty("os.name"), socket.supportedOptions());
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("the ports of the cluster have no guards");
      return false;
    }
  }

  /** Windows runs Linux programs without this option in its older subsystem for them. */
  static boolean isSupported(String system, Set<SocketOption<?>> options) {
    return system.equals("Linux") && options.contains(StandardSocketOptions.SO_REUSEPORT);
  }

  /**
   * Guards the ports of these services, except those whose clients check whose program listens.
   *
   * @param joined whether a tunnel listens on the ports of all services except the workers
   */
  public void protect(ServiceEndpoints endpoints, boolean joined) {
    Set<InetSocketAddress> ports = new HashSet<>();
    endpoints
        .clientPorts()
        .forEach((service, port) -> {
          if (isGuarded(service, joined)) {
            ports.add(new InetSocketAddress(service.host(), port));
          }
        });
    endpoints
        .internalPorts()
        .forEach((service, port) -> ports.add(new InetSocketAddress(service.host(), port)));
    protect(ports);
  }

  /**
   * Redis cannot share its port, so its clients check who owns it. Clients of workers do the same,
   * because other programs of the user often want the port of the first worker. The gateway proves
   * its identity with TLS.
   */
  private static boolean isGuarded(Service service, boolean joined) {
    return switch (service.kind()) {
      case WORKER -> false;
      case REDIS, GATEWAY -> joined;
      case KAFKA, CASSANDRA, MASTER, TUNNEL -> true;
    };
  }

  synchronized void protect(Set<InetSocketAddress> ports) {
    if (!isSupported()) {
      return;
    }
    waiting.clear();
    waiting.addAll(ports);
    waiting.removeAll(guarded.keySet());
    guarded.forEach((port, socket) -> {
      if (!ports.contains(port)) {
        close(socket);
      }
    });
    guarded.keySet().retainAll(ports);
    retry();
  }

  /** Tries again, because connections that did not share a port block it for a minute. */
  public synchronized void retry() {
    waiting.removeIf(this::guard);
  }

  synchronized Set<InetSocketAddress> guarded() {
    return Set.copyOf(guarded.keySet());
  }

  private boolean guard(InetSocketAddress port) {
    try {
      SocketChannel socket = SocketChannel.open();
      try {
        socket.setOption(StandardSocketOptions.SO_REUSEPORT, true).bind(port);
      } catch (IOException | RuntimeException e) {
        socket.close();
        throw e;
      }
      guarded.put(port, socket);
      return true;
    } catch (IOException e) {
      LOG.atDebug().setCause(e).addKeyValue("port", port).log("this port has no guard yet");
      return false;
    }
  }

  private static void close(SocketChannel socket) {
    try {
      socket.close();
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("the guard of a port could not be closed");
    }
  }

  @Override
  public synchronized void close() {
    waiting.clear();
    guarded.values().forEach(PortGuard::close);
    guarded.clear();
  }
}
