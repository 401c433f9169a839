package io.trainyard.localcluster.sharing;

import static io.trainyard.localcluster.sharing.InvitationLimits.DEFAULT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GatewayTest extends RunningGateway {
  @Test
  void aRequestIsRepeatedIfItsFirstConnectionIsReset() throws Exception {
    String secret = cluster.join(cluster.invite(null, DEFAULT), "laptop", null, null);
    try (ServerSocket front = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      var _ =
          threads.submit(() -> {
            Relay.abort(front.accept());
            Relay.run(
                front.accept(),
                new Socket(InetAddress.getLoopbackAddress(), server.getLocalPort()),
                threads,
                () -> {},
                () -> {});
            return true;
          });

      assertThat(new GatewayClient("127.0.0.1", front.getLocalPort(), fingerprint).ping(secret))
          .containsKey("redis");
    }
  }

  @Test
  void refusesWhoeverIsNoMember() throws IOException {
    for (String secret : new String[] {"", "guess", cluster.invite(null, DEFAULT)}) {
      assertThatThrownBy(() -> client().connect(secret, "redis", "link"))
          .isInstanceOf(GatewayRefusal.class)
          .hasMessageContaining("not a member");
      assertThatThrownBy(() -> client().ping(secret)).isInstanceOf(GatewayRefusal.class);
      assertThatThrownBy(() -> client().invite(secret, null, DEFAULT))
          .isInstanceOf(GatewayRefusal.class);
    }
  }

  @Test
  void offersTheServicesOfTheClusterOnly() throws IOException {
    String secret = cluster.join(cluster.invite(null, DEFAULT), "laptop", null, null);

    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String address = "127.0.0.1:" + other.getLocalPort();
      assertThatThrownBy(() -> client().connect(secret, address, "link"))
          .isInstanceOf(GatewayRefusal.class)
          .hasMessageContaining("no service");
    }
    assertThatThrownBy(() -> client().connect(secret, "kafka-1", "link"))
        .isInstanceOf(GatewayRefusal.class)
        .hasMessageContaining("does not answer");
  }

  @ParameterizedTest
  @CsvSource({
    "0.1.0-SNAPSHOT, '0.7.0 or earlier, but', update this computer",
    "0.7.9, '0.7.9, but', update this computer",
    "99.0.0, '99.0.0, but', update the sharing computer to 99.0.0."
  })
  void aComputerOfAnotherVersionIsToldWhatToUpdate(String version, String named, String remedy)
      throws IOException {
    String invitation = cluster.invite(null, DEFAULT);
    assertThat(refusal(GatewayRequest.Action.JOIN, invitation, version)).contains(named, remedy);
    assertThat(cluster.computers()).isEmpty();

    String member = cluster.join(invitation, "laptop", null, null);

    assertThat(refusal(GatewayRequest.Action.PING, member, version)).contains(named, remedy);
    assertThat(refusal(GatewayRequest.Action.CONNECT, member, version)).contains(named, remedy);
    assertThat(refusal(GatewayRequest.Action.LEAVE, member, version)).isNull();
  }

  private @Nullable String refusal(GatewayRequest.Action action, String secret, String version)
      throws IOException {
    return ask(new GatewayRequest(action, secret, version, "redis", null, null, null)).problem();
  }

  @Test
  void theClientRefusesAnotherCertificate() throws IOException {
    GatewayClient deceived =
        new GatewayClient("127.0.0.1", server.getLocalPort(), "aIfbwe5reuuYVSssGlPwjQ");

    assertThatThrownBy(() -> deceived.join(cluster.invite(null, DEFAULT), "laptop"))
        .isInstanceOf(SSLException.class);
  }

  @Test
  void theSharingComputerCannotJoinItself() throws IOException {
    String invitation = cluster.invite(null, DEFAULT);

    assertThatThrownBy(() -> client().join(invitation, "laptop"))
        .isInstanceOf(GatewayRefusal.class)
        .hasMessageContaining("trainyard worker add");
  }

  @Test
  void closesTheConnectionsOfASilentComputer() throws IOException {
    String secret = cluster.join(cluster.invite(null, DEFAULT), "laptop", null, null);
    try (Socket socket = client().connect(secret, "redis", "link")) {
      socket.getOutputStream().write("x".getBytes(UTF_8));
      assertThat(socket.getInputStream().read()).isEqualTo('x');
      nanos.addAndGet(ComputerConnections.SILENCE.toNanos());
      connections.closeSilent();
      socket.getOutputStream().write("y".getBytes(UTF_8));
      assertThat(socket.getInputStream().read()).isEqualTo('y');
      // Its data counts as a sign of life.
      nanos.addAndGet(ComputerConnections.SILENCE.toNanos());
      connections.closeSilent();
      assertThat(echoes(socket)).isTrue();

      nanos.addAndGet(ComputerConnections.SILENCE.toNanos() + 1);
      connections.closeSilent();

      await().untilAsserted(() -> assertThat(isOver(socket)).isTrue());
    }
  }

  @Test
  void closesTheConnectionsOfAComputersFormerLink() throws IOException {
    String secret = cluster.join(cluster.invite(null, DEFAULT), "laptop", null, null);
    String another = cluster.join(cluster.invite(null, DEFAULT), "desk", null, null);
    try (Socket former = client().connect(secret, "redis", "former");
        Socket current = client().connect(secret, "redis", "current");
        Socket ofAnother = client().connect(another, "redis", "former")) {
      // As the supervisor does, which has no link.
      var services = client().ping(secret);
      assertThat(services).containsKey("redis");
      assertThat(echoes(former)).isTrue();

      var _ = client().ping(secret, "current");

      assertThat(isOver(former)).isTrue();
      assertThat(echoes(current)).isTrue();
      assertThat(echoes(ofAnother)).isTrue();
    }
  }

  @Test
  void closesAConnectionWithoutAValidRequest() throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.getLocalPort())) {
      socket.setSoTimeout(20_000);
      socket.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(UTF_8));

      await().untilAsserted(() -> assertThat(isOver(socket)).isTrue());
    }
  }

  @Test
  void aWrongTokenIsNamedBeforeAnyOtherProblem() {
    for (String name :
        new String[] {"No Name!", ComputerName.ofThisComputer(System.getenv()), "laptop"}) {
      assertThatThrownBy(() -> client().join("guess", name))
          .hasMessageStartingWith("The token is wrong");
    }
  }
}
