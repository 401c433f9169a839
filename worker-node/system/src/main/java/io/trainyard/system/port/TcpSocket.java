package io.trainyard.system.port;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/**
 * A TCP socket of any user, as Linux lists it in {@code /proc/net/tcp} and {@code tcp6}.
 *
 * @param state {@link #LISTENING} or a state of a connection
 * @param user the id of its user
 * @param inode 0 if no program has the socket: the connection is not accepted yet, or is closed
 */
record TcpSocket(
    InetSocketAddress local, InetSocketAddress remote, int state, int user, long inode) {
  static final int LISTENING = 0x0A;
  private static final int FIELDS = 10;
  private static final int HEX = 16;

  /**
   * Reads a line of the list, except the first one, which has the titles of the columns.
   *
   * @throws IllegalArgumentException if the line has another form
   */
  static TcpSocket parse(String line) {
    String[] fields = line.strip().split("\\s+", FIELDS + 1);
    if (fields.length < FIELDS) {
      throw new IllegalArgumentException("This line describes no socket: " + line);
    }
    return new TcpSocket(
        address(fields[1]),
        address(fields[2]),
        Integer.parseInt(fields[3], HEX),
        Integer.parseUnsignedInt(fields[7]),
        Long.parseUnsignedLong(fields[9]));
  }

  /** Returns whether a line has the state {@link #LISTENING}. No other field can look like it. */
  static boolean isListener(String line) {
    return line.contains(" 0A ");
  }

  /** Linux writes the bytes of an address as numbers of 32 bits, in the order of the processor. */
  private static InetSocketAddress address(String text) {
    int colon = text.indexOf(':');
    if (colon != 2 * Integer.BYTES && colon != 8 * Integer.BYTES) {
      throw new IllegalArgumentException("This is no address of a socket: " + text);
    }
    ByteBuffer bytes = ByteBuffer.allocate(colon / 2).order(ByteOrder.nativeOrder());
    for (int start = 0; start < colon; start += 2 * Integer.BYTES) {
      bytes.putInt(Integer.parseUnsignedInt(text, start, start + 2 * Integer.BYTES, HEX));
    }
    try {
      return new InetSocketAddress(
          InetAddress.getByAddress(bytes.array()),
          Integer.parseInt(text.substring(colon + 1), HEX));
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException("This is no address of a socket: " + text, e);
    }
  }

  /**
   * Returns the sockets that get new connections to an address. Linux prefers those that listen on
   * exactly this address to those that listen on all.
   */
  static List<TcpSocket> listenersOn(InetSocketAddress address, List<TcpSocket> sockets) {
    List<TcpSocket> listeners =
        sockets.stream()
            .filter(s -> s.state == LISTENING && s.local.getPort() == address.getPort())
            .toList();
    List<TcpSocket> exact = listeners.stream().filter(s -> s.local.equals(address)).toList();
    return exact.isEmpty()
        ? listeners.stream().filter(s -> s.local.getAddress().isAnyLocalAddress()).toList()
        : exact;
  }
}
