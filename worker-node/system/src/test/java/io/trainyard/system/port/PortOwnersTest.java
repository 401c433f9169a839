package io.trainyard.system.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PortOwnersTest {
  private static final InetSocketAddress REDIS =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 6379);
  private static final InetSocketAddress CLIENT =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 40_000);
  private static final InetSocketAddress NONE = new InetSocketAddress("0.0.0.0", 0);
  private static final int CONNECTED = 1;

  @TempDir private Path processes;
  private int own;
  private int other;

  @BeforeEach
  void setUp() throws IOException {
    Files.createDirectories(processes.resolve("net"));
    Path self = Files.createDirectory(processes.resolve("self"));
    own = (Integer) Files.getAttribute(self, "unix:uid");
    other = own + 1;
  }

  @Test
  void aPortIsTakenIfAnotherUserListens() throws IOException {
    assertThat(isTaken(listening(REDIS, other))).isTrue();
    assertThat(isTaken(listening(new InetSocketAddress("0.0.0.0", 6379), other))).isTrue();
    assertThat(isTaken(listening(REDIS, own))).isFalse();
    assertThat(isTaken(listening(REDIS, 0))).isFalse();
    assertThat(isTaken(listening(new InetSocketAddress("127.0.0.2", 6379), other))).isFalse();
    assertThat(isTaken(listening(CLIENT, other))).isFalse();
    assertThat(isTaken(accepted(other))).isFalse();
  }

  /** Such a listener can be for IPv6 only. */
  @Test
  void whoeverListensOnExactlyThisAddressHasThePort() throws IOException {
    TcpSocket all = listening(new InetSocketAddress("::", 6379), other);
    assertThat(isTaken(all)).isTrue();
    assertThat(isTaken(all, listening(REDIS, own))).isFalse();
    TcpSocket waiting = new TcpSocket(REDIS, CLIENT, CONNECTED, 0, 0);
    assertThat(isOwnPeer(all, waiting)).isFalse();
    assertThat(isOwnPeer(all, listening(REDIS, own), waiting)).isTrue();
  }

  @Test
  void theOwnerOfTheSecretIsTrusted(@TempDir Path home) throws IOException {
    Path token = Files.createFile(home.resolve("token"));
    assumeTrue(own == 0, "only root can give a file to another user");
    Files.setAttribute(token, "unix:uid", other);
    write(listening(REDIS, other));
    PortOwners owners = new PortOwners(processes);
    assertThat(owners.isTakenByAnotherUser("127.0.0.1", 6379)).isTrue();
    assertThat(owners.trustingOwnerOf(token).isTakenByAnotherUser("127.0.0.1", 6379)).isFalse();
    write(listening(REDIS, other + 1));
    assertThat(owners.trustingOwnerOf(token).isTakenByAnotherUser("127.0.0.1", 6379)).isTrue();
  }

  @Test
  void readsOnlyTheLinesWithThePort() throws IOException {
    write(listening(REDIS, other));
    Files.writeString(
        processes.resolve("net/tcp"), "a line of another form\n", StandardOpenOption.APPEND);
    assertThat(new PortOwners(processes).isTakenByAnotherUser("127.0.0.1", 6379)).isTrue();
    assertThat(new PortOwners(processes).isTakenByAnotherUser("127.0.0.1", 6380)).isFalse();
  }

  @Test
  void looksForAListenerAmongAllListenersButNotAmongTheConnections() throws IOException {
    write(listening(CLIENT, own), listening(REDIS, other), accepted(own));
    Files.writeString(
        processes.resolve("net/tcp"), "unreadable:18EB line\n", StandardOpenOption.APPEND);

    assertThat(new PortOwners(processes).isTakenByAnotherUser("127.0.0.1", 6379)).isTrue();
  }

  @Test
  void aListThatTheSystemHidesCountsAsMissing() throws IOException {
    write(listening(REDIS, other));
    Path list = processes.resolve("net/tcp");
    Files.setPosixFilePermissions(list, Set.of());
    assumeFalse(Files.isReadable(list), "root can read everything");
    PortOwners owners = new PortOwners(processes);
    assertThat(owners.isTakenByAnotherUser("127.0.0.1", 6379)).isFalse();
    assertThat(owners.isOwnPeer(CLIENT, REDIS)).isTrue();
  }

  @Test
  void theUserWhoAcceptedAConnectionIsThePeer() throws IOException {
    assertThat(isOwnPeer(listening(REDIS, own), accepted(own))).isTrue();
    assertThat(isOwnPeer(listening(REDIS, own), accepted(0))).isTrue();
    // The other user accepted it and closed his port before the owner's Redis started.
    assertThat(isOwnPeer(listening(REDIS, own), accepted(other))).isFalse();
  }

  @Test
  void aConnectionThatNobodyHasAcceptedBelongsToWhoListens() throws IOException {
    TcpSocket waiting = new TcpSocket(REDIS, CLIENT, CONNECTED, 0, 0);
    assertThat(isOwnPeer(listening(REDIS, own), waiting)).isTrue();
    assertThat(isOwnPeer(listening(REDIS, other), waiting)).isFalse();
  }

  @Test
  void aClosedConnectionHasNoPeer() throws IOException {
    assertThat(isOwnPeer(listening(REDIS, own))).isFalse();
  }

  @Test
  void anEmptyListCountsAsMissing() throws IOException {
    assertThat(isOwnPeer()).isTrue();
    Files.writeString(processes.resolve("net/tcp"), "");
    assertThat(new PortOwners(processes).isOwnPeer(CLIENT, REDIS)).isTrue();
  }

  @Test
  void withoutAListNoPortBelongsToAnotherUser() throws IOException {
    PortOwners owners = new PortOwners(processes.resolve("missing"));
    assertThat(owners.isTakenByAnotherUser("127.0.0.1", 6379)).isFalse();
    assertThat(owners.isOwnPeer(CLIENT, REDIS)).isTrue();
  }

  @Test
  void findsThePeerOfARealConnectionBeforeAndAfterItIsAccepted() throws IOException {
    PortOwners owners = PortOwners.ofThisComputer();
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Socket client = new Socket(server.getInetAddress(), server.getLocalPort())) {
      InetSocketAddress near = (InetSocketAddress) client.getLocalSocketAddress();
      InetSocketAddress far = (InetSocketAddress) client.getRemoteSocketAddress();
      assertThat(owners.isOwnPeer(near, far)).isTrue();
      try (Socket accepted = server.accept()) {
        assertThat(accepted.getRemoteSocketAddress()).isEqualTo(near);
        assertThat(owners.isOwnPeer(near, far)).isTrue();
      }
      assertThat(owners.isTakenByAnotherUser("localhost", far.getPort())).isFalse();
    }
  }

  @Test
  void aListenerThatStaysDecidesWithoutALookAtTheConnections() throws IOException {
    write(listening(CLIENT, other), listening(REDIS, own), accepted(own));
    Files.writeString(
        processes.resolve("net/tcp"), "unreadable:18EB line\n", StandardOpenOption.APPEND);
    assertThat(connectsToOwn()).isTrue();

    write(listening(REDIS, other));
    assertThat(connectsToOwn()).isFalse();
  }

  @Test
  void ifTheListenerChangesMeanwhileTheConnectionDecides() throws IOException {
    TcpSocket restarted = new TcpSocket(REDIS, NONE, TcpSocket.LISTENING, own, 9);
    write(listening(REDIS, own));
    assertThat(connectsToOwn(restarted, accepted(other))).isFalse();
    write(listening(REDIS, own));
    assertThat(connectsToOwn(restarted, accepted(own))).isTrue();
    write();
    assertThat(connectsToOwn(restarted, accepted(other))).isFalse();
  }

  @Test
  void aListenerOnAllAddressesDoesNotDecide() throws IOException {
    write(listening(new InetSocketAddress("0.0.0.0", 6379), own), accepted(other));

    assertThat(connectsToOwn()).isFalse();
  }

  /** The socket connects to nothing. Meanwhile, the list changes to these sockets, if any. */
  private boolean connectsToOwn(TcpSocket... afterwards) throws IOException {
    try (Socket socket =
        new Socket() {
          @Override
          public void connect(SocketAddress address, int timeout) throws IOException {
            if (afterwards.length > 0) {
              write(afterwards);
            }
          }

          @Override
          public SocketAddress getLocalSocketAddress() {
            return CLIENT;
          }

          @Override
          public SocketAddress getRemoteSocketAddress() {
            return REDIS;
          }
        }) {
      return new PortOwners(processes).connectToOwn(socket, REDIS, 0);
    }
  }

  private boolean isTaken(TcpSocket... sockets) throws IOException {
    write(sockets);
    return new PortOwners(processes).isTakenByAnotherUser("127.0.0.1", 6379);
  }

  private boolean isOwnPeer(TcpSocket... sockets) throws IOException {
    write(sockets);
    return new PortOwners(processes).isOwnPeer(CLIENT, REDIS);
  }

  private void write(TcpSocket... sockets) throws IOException {
    List<String> lines =
        Stream.concat(
                Stream.of("  sl  local_address rem_address   st"),
                IntStream.range(0, sockets.length)
                    .mapToObj(number -> TcpSocketTest.line(number, sockets[number])))
            .toList();
    Files.write(processes.resolve("net/tcp"), lines);
  }

  private static TcpSocket listening(InetSocketAddress address, int user) {
    return new TcpSocket(address, NONE, TcpSocket.LISTENING, user, 7);
  }

  private static TcpSocket accepted(int user) {
    return new TcpSocket(REDIS, CLIENT, CONNECTED, user, 8);
  }
}
