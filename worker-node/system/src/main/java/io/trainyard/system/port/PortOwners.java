package io.trainyard.system.port;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a port of this computer belongs to another user, who could have taken it to receive
 * a password. Root counts as this user. Knows this only on Linux; elsewhere, no port belongs to
 * another user. Thread-safe.
 */
public final class PortOwners {
  private static final int ROOT = 0;
  private static final List<String> LISTS = List.of("net/tcp", "net/tcp6");

  /** This holds about three lines. To fill a larger buffer, Linux would search its connections. */
  private static final int LISTENER_BUFFER_BYTES = 512;

  private final Path processes;
  private final @Nullable Path secret;

  /** Reads this folder as {@code /proc}. */
  public PortOwners(Path processes) {
    this(processes, null);
  }

  private PortOwners(Path processes, @Nullable Path secret) {
    this.processes = processes;
    this.secret = secret;
  }

  public static PortOwners ofThisComputer() {
    return new PortOwners(Path.of("/proc"));
  }

  /**
   * Also trusts the owner of the file with the secret, who knows it anyway: root can use the
   * cluster of another user.
   */
  public PortOwners trustingOwnerOf(Path secretFile) {
    return new PortOwners(processes, secretFile);
  }

  /**
   * Whether a program of another user listens on this port of this computer. False for other hosts.
   */
  public boolean isTakenByAnotherUser(String host, int port) throws IOException {
    for (InetAddress address : InetAddress.getAllByName(host)) {
      if (address.isLoopbackAddress()
          && isTakenByAnotherUser(new InetSocketAddress(address, port))) {
        return true;
      }
    }
    return false;
  }

  private boolean isTakenByAnotherUser(InetSocketAddress address) throws IOException {
    // Linux lists the listeners first, and takes milliseconds to find all connections.
    Optional<List<TcpSocket>> sockets = sockets(address.getPort(), TcpSocket::isListener);
    return sockets.isPresent() && !areTrusted(TcpSocket.listenersOn(address, sockets.get()));
  }

  /** The sockets that listen on a port, as the links in {@code /proc/PID/fd} name them. */
  public Set<String> listeningSockets(int port) throws IOException {
    return sockets(port, TcpSocket::isListener).orElse(List.of()).stream()
        .filter(socket -> socket.state() == TcpSocket.LISTENING)
        .map(socket -> "socket:[" + socket.inode() + "]")
        .collect(Collectors.toSet());
  }

  /**
   * Connects to a port of this computer, and tells whether the program there belongs to this user.
   * Usually reads only the list of listeners, so its cost does not grow with the connections.
   */
  public boolean connectToOwn(Socket socket, InetSocketAddress address, int timeoutMillis)
      throws IOException {
    Optional<TcpSocket> before = exactListener(address);
    socket.connect(address, timeoutMillis);
    // While a socket listens on exactly this address, no other user can get a connection to it.
    if (before.isPresent() && before.equals(exactListener(address))) {
      return areTrusted(List.of(before.get()));
    }
    // One search at a time, so that many connections cannot take all cores.
    synchronized (this) {
      return isOwnPeer(socket);
    }
  }

  private Optional<TcpSocket> exactListener(InetSocketAddress address) throws IOException {
    for (String list : LISTS) {
      Optional<TcpSocket> found = exactListener(processes.resolve(list), address);
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  /** Returns empty if nothing listens on exactly this address, or if the system does not tell. */
  private static Optional<TcpSocket> exactListener(Path list, InetSocketAddress address)
      throws IOException {
    String port = ":%04X ".formatted(address.getPort());
    try (ReadableByteChannel file = Files.newByteChannel(list);
        BufferedReader lines =
            new BufferedReader(
                Channels.newReader(file, US_ASCII.newDecoder(), LISTENER_BUFFER_BYTES),
                LISTENER_BUFFER_BYTES)) {
      return lines
          .lines()
          .skip(1)
          .takeWhile(TcpSocket::isListener)
          .filter(line -> line.contains(port))
          .map(TcpSocket::parse)
          .filter(listener -> listener.local().equals(address))
          .findFirst();
    } catch (NoSuchFileException | AccessDeniedException e) {
      return Optional.empty();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** {@link #isOwnPeer(InetSocketAddress, InetSocketAddress)} for a connected socket. */
  public boolean isOwnPeer(Socket socket) throws IOException {
    return isOwnPeer(
        (InetSocketAddress) socket.getLocalSocketAddress(),
        (InetSocketAddress) socket.getRemoteSocketAddress());
  }

  /**
   * Returns whether the program at the other end of a connection within this computer belongs to
   * this user. False if that program has closed the connection.
   *
   * @param own the address of this end
   * @param peer the address of the other end, where this program has connected to
   */
  public boolean isOwnPeer(InetSocketAddress own, InetSocketAddress peer) throws IOException {
    Optional<List<TcpSocket>> sockets = sockets(peer.getPort(), line -> true);
    if (sockets.isEmpty()) {
      return true;
    }
    Optional<TcpSocket> other =
        sockets.get().stream()
            .filter(s -> s.local().equals(peer) && s.remote().equals(own))
            .findFirst();
    if (other.isEmpty()) {
      return false;
    }
    // Until a program accepts the connection, it belongs to the listening socket. Linux lists those
    // first, so that none can close between the two.
    return areTrusted(
        other.get().inode() != 0
            ? List.of(other.get())
            : TcpSocket.listenersOn(peer, sockets.get()));
  }

  private boolean areTrusted(List<TcpSocket> sockets) throws IOException {
    if (sockets.isEmpty()) {
      return true;
    }
    Set<Integer> trusted = new HashSet<>(Set.of(ROOT));
    for (Path owned : secret == null ? List.of(self()) : List.of(self(), secret)) {
      if (Files.exists(owned)) {
        trusted.add((Integer) Files.getAttribute(owned, "unix:uid"));
      }
    }
    return sockets.stream().allMatch(socket -> trusted.contains(socket.user()));
  }

  private Path self() {
    return processes.resolve("self");
  }

  /**
   * The sockets with this port at one of their ends. Empty if this system does not list them.
   *
   * @param readOn whether to read a list beyond this line
   */
  private Optional<List<TcpSocket>> sockets(int port, Predicate<String> readOn) throws IOException {
    List<TcpSocket> sockets = new ArrayList<>();
    boolean listed = false;
    for (String list : LISTS) {
      listed |= addSockets(processes.resolve(list), port, readOn, sockets);
    }
    return listed ? Optional.of(sockets) : Optional.empty();
  }

  /** Returns false if the system has no such list, hides it, or leaves it empty. */
  private static boolean addSockets(
      Path list, int port, Predicate<String> readOn, List<TcpSocket> sockets) throws IOException {
    try (BufferedReader lines = Files.newBufferedReader(list)) {
      return lines.readLine() != null && addSockets(lines, port, readOn, sockets);
    } catch (NoSuchFileException | AccessDeniedException e) {
      return false;
    }
  }

  /**
   * Parses only lines with the port, because a busy computer has many thousands of sockets. Returns
   * false if there is no line.
   */
  private static boolean addSockets(
      BufferedReader lines, int port, Predicate<String> readOn, List<TcpSocket> sockets)
      throws IOException {
    String mark = ":%04X ".formatted(port);
    boolean any = false;
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      any = true;
      if (line.contains(mark)) {
        sockets.add(TcpSocket.parse(line));
      }
      if (!readOn.test(line)) {
        break;
      }
    }
    return any;
  }
}
