package io.trainyard.localcluster.port;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;

/**
 * Reserves ports until it is closed, so that local clusters that start at the same time choose
 * different ones, even if they belong to different users. Thread-safe.
 */
public interface PortReservations extends AutoCloseable {
  /** Returns false if the port is in use or another local cluster has reserved it. */
  boolean reserve(String host, int port);

  int reserveAny(String host);

  void release(String host, int port);

  @Override
  void close();

  static PortReservations ofThisMachine() {
    return new UdpPortReservations(PortAvailability.ofThisMachine());
  }

  /**
   * Holds the UDP port of the same number for each TCP port, because no service uses UDP. The
   * operating system gives it to one process at a time and takes it back when that process ends.
   */
  final class UdpPortReservations implements PortReservations {
    private static final int MAX_ATTEMPTS = 1000;

    private final PortAvailability availability;
    private final Map<InetSocketAddress, DatagramSocket> held = new HashMap<>();

    UdpPortReservations(PortAvailability availability) {
      this.availability = availability;
    }

    @Override
    public synchronized boolean reserve(String host, int port) {
      InetSocketAddress address = new InetSocketAddress(host, port);
      try {
        DatagramSocket socket = new DatagramSocket(address);
        if (availability.isFree(host, port)) {
          held.put(address, socket);
          return true;
        }
        socket.close();
        return false;
      } catch (BindException e) {
        return false;
      } catch (IOException e) {
        // This process may not use UDP.
        return availability.isFree(host, port);
      }
    }

    @Override
    public int reserveAny(String host) {
      for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
        int port = availability.anyFree(host);
        if (reserve(host, port)) {
          return port;
        }
      }
      throw new IllegalStateException("no port could be reserved on " + host);
    }

    @Override
    public synchronized void release(String host, int port) {
      DatagramSocket socket = held.remove(new InetSocketAddress(host, port));
      if (socket != null) {
        socket.close();
      }
    }

    @Override
    public synchronized void close() {
      held.values().forEach(DatagramSocket::close);
      held.clear();
    }
  }
}
