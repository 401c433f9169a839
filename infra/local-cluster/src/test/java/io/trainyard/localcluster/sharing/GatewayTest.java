package io.trainyard.localcluster.sharing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.codec.RecordCodec;
import io.trainyard.localcluster.certificate.ClusterCertificate;
import io.trainyard.localcluster.data.LocalClusterFolder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A gateway in front of a service that sends everything back, and a tunnel to it. */
class GatewayTest {
  /** Shared, because making a certificate takes a second. */
  @TempDir static Path clusterFolder;

  @TempDir Path folder;

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final AtomicLong nanos = new AtomicLong();
  private final ComputerConnections connections = new ComputerConnections(nanos::get);

  @SuppressWarnings("NullAway.Init")
  private ServerSocket service;

  @SuppressWarnings("NullAway.Init")
  private ServerSocket server;

  @SuppressWarnings("NullAway.Init")
  private ClusterMembers cluster;

  @SuppressWarnings("NullAway.Init")
  private String fingerprint;

  @BeforeEach
  void start() throws Exception {
    service = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    threads.execute(this::echo);
    LocalClusterFolder data = new LocalClusterFolder(clusterFolder);
    ClusterCertificate certificate = ClusterCertificate.of(data);
    String password = data.login().password();
    fingerprint = certificate.fingerprint(password);
    Path shared = Files.createFile(folder.resolve("shared.json"));
    GatewayConfig config =
        new GatewayConfig(
            0,
            "id",
            password,
            "token",
            Map.of("redis", "127.0.0.1:" + service.getLocalPort(), "kafka-1", "127.0.0.1:1"),
            shared.toString(),
            certificate.keyStore().toString());
    server = GatewayMain.listen(config);
    cluster = new ClusterMembers(shared, Clock.systemUTC());
    Gateway gateway = new Gateway(config, cluster, server, connections, threads, timer);
    threads.execute(
        () -> {
          try {
            gateway.run();
          } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
          }
        });
  }

  @AfterEach
  void stop() throws IOException {
    server.close();
    service.close();
    threads.shutdownNow();
    timer.shutdownNow();
  }

  private void echo() {
    while (!service.isClosed()) {
      try {
        Socket socket = service.accept();
        threads.execute(() -> sendBack(socket));
      } catch (IOException e) {
        return; // The test has ended.
      }
    }
  }

  private static void sendBack(Socket socket) {
    try (socket) {
      socket.getInputStream().transferTo(socket.getOutputStream());
    } catch (IOException e) {
      Relay.close(socket); // The test or the gateway has closed the connection.
    }
  }

  private GatewayClient client() {
    return new GatewayClient("127.0.0.1", server.getLocalPort(), fingerprint);
  }

  @Test
  void aRequestIsRepeatedIfItsFirstConnectionIsReset() throws Exception {
    String secret = cluster.join(cluster.invite(), "laptop", "host");
    try (ServerSocket front = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      var unused =
          threads.submit(
              () -> {
                Relay.abort(front.accept());
                Relay.run(
                    front.accept(),
                    new Socket(InetAddress.getLoopbackAddress(), server.getLocalPort()),
                    threads);
                return true;
              });

      assertThat(new GatewayClient("127.0.0.1", front.getLocalPort(), fingerprint).ping(secret))
          .containsKey("redis");
    }
  }

  @Test
  void forwardsAllBytesOfAMemberThroughTheTunnel() throws IOException {
    String secret = cluster.join(cluster.invite(), "laptop", "host");
    Path joined = folder.resolve("joined.json");
    new JoinedCluster(
            "127.0.0.1",
            server.getLocalPort(),
            fingerprint,
            new Membership("laptop", secret, "id", "", "", Map.of()))
        .write(joined);
    int port;
    try (ServerSocket free = new ServerSocket(0)) {
      port = free.getLocalPort();
    }
    new Tunnel(joined, threads, System::nanoTime, () -> {})
        .offer("redis", new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    byte[] sent = new byte[3_000_000];
    new Random(1).nextBytes(sent);

    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      threads.execute(
          () -> {
            try {
              socket.getOutputStream().write(sent);
              socket.shutdownOutput();
            } catch (IOException e) {
              throw new java.io.UncheckedIOException(e);
            }
          });
      // Without the bytes in the message of a failure.
      assertThat(Arrays.equals(socket.getInputStream().readAllBytes(), sent)).isTrue();
    }
  }

  @Test
  void refusesWhoeverIsNoMember() throws IOException {
    for (String secret : new String[] {"", "guess", cluster.invite()}) {
      assertThatThrownBy(() -> client().connect(secret, "redis"))
          .isInstanceOf(GatewayRefusal.class)
          .hasMessageContaining("not a member");
      assertThatThrownBy(() -> client().ping(secret)).isInstanceOf(GatewayRefusal.class);
      assertThatThrownBy(() -> client().invite(secret)).isInstanceOf(GatewayRefusal.class);
    }
  }

  @Test
  void offersTheServicesOfTheClusterOnly() throws IOException {
    String secret = cluster.join(cluster.invite(), "laptop", "host");

    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String address = "127.0.0.1:" + other.getLocalPort();
      assertThatThrownBy(() -> client().connect(secret, address))
          .isInstanceOf(GatewayRefusal.class)
          .hasMessageContaining("no service");
    }
    assertThatThrownBy(() -> client().connect(secret, "kafka-1"))
        .isInstanceOf(GatewayRefusal.class)
        .hasMessageContaining("does not answer");
  }

  @Test
  void admitsAComputerOfAReleaseThatStatesNoProtocol() throws IOException {
    String secret = cluster.join(cluster.invite(), "laptop", "host");
    Map<String, String> request =
        Map.of("action", "CONNECT", "secret", secret, "version", "0.1.0-SNAPSHOT", "name", "redis");

    assertThat(ask(request).problem()).isNull();
  }

  @Test
  void sendsTheVersionThatReleasedGatewaysDemand() {
    GatewayRequest request = new GatewayRequest(GatewayRequest.Action.JOIN, "secret", "laptop");

    assertThat(Json.text(request)).contains("\"version\":\"0.1.0-SNAPSHOT\"");
  }

  @Test
  void comparesProtocolsAndNotVersions() throws IOException {
    int own = RecordCodec.NEWEST_PROTOCOL;

    assertThat(connectAs(new ProgramProtocol("0.9.1", own, own))).isNull();
    assertThat(connectAs(new ProgramProtocol("1.0.0", own + 1, own))).isNull();
    assertThat(connectAs(new ProgramProtocol("0.2.5", own - 1, 2)))
        .contains("Trainyard 0.2.5", "upgrade this computer");
    assertThat(connectAs(new ProgramProtocol("2.0.0", own + 2, own + 1)))
        .contains("Trainyard 2.0.0", "upgrade the sharing computer");
  }

  private @Nullable String connectAs(ProgramProtocol protocol) throws IOException {
    String secret =
        cluster.join(cluster.invite(), "v" + protocol.version().replace('.', '-'), "host");
    return ask(new GatewayRequest(GatewayRequest.Action.CONNECT, secret, "", "redis", protocol))
        .problem();
  }

  private GatewayAnswer ask(Object request) throws IOException {
    try (Socket socket =
        PinnedCertificate.socketsFor(fingerprint)
            .createSocket("127.0.0.1", server.getLocalPort())) {
      MessageLine.write(socket, request);
      return MessageLine.read(socket, GatewayAnswer.class);
    }
  }

  @Test
  void theClientRefusesAnotherCertificate() throws IOException {
    GatewayClient deceived =
        new GatewayClient("127.0.0.1", server.getLocalPort(), "aIfbwe5reuuYVSssGlPwjQ");

    assertThatThrownBy(() -> deceived.join(cluster.invite(), "laptop"))
        .isInstanceOf(SSLException.class);
  }

  @Test
  void theSharingComputerCannotJoinItself() throws IOException {
    String invitation = cluster.invite();

    assertThatThrownBy(() -> client().join(invitation, "laptop"))
        .isInstanceOf(GatewayRefusal.class)
        .hasMessageContaining("trainyard worker add");
  }

  @Test
  void closesTheConnectionsOfASilentComputer() throws IOException {
    String secret = cluster.join(cluster.invite(), "laptop", "host");
    try (Socket socket = client().connect(secret, "redis")) {
      socket.getOutputStream().write("x".getBytes(UTF_8));
      assertThat(socket.getInputStream().read()).isEqualTo('x');
      nanos.addAndGet(ComputerConnections.SILENCE.toNanos());
      connections.closeSilent();
      socket.getOutputStream().write("y".getBytes(UTF_8));
      assertThat(socket.getInputStream().read()).isEqualTo('y');

      nanos.incrementAndGet();
      connections.closeSilent();

      await().untilAsserted(() -> assertThat(isOver(socket)).isTrue());
    }
  }

  private static boolean isOver(Socket socket) {
    try {
      return socket.getInputStream().read() < 0;
    } catch (IOException e) {
      return true;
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
