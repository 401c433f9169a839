package io.trainyard.localcluster.sharing;

import io.trainyard.localcluster.certificate.ClusterCertificate;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.system.tls.PinnedCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A gateway in front of a {@link FakeMaster} and of a service that sends everything back. */
abstract class RunningGateway {
  /** Shared, because making a certificate takes a second. */
  @TempDir static Path clusterFolder;

  @TempDir Path folder;

  final ExecutorService threads = Executors.newCachedThreadPool();

  /** Time limits end only when a test runs them. */
  final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(1) {
        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
          return super.schedule(task, 1, TimeUnit.DAYS);
        }
      };

  final AtomicLong nanos = new AtomicLong();
  final ComputerConnections connections = new ComputerConnections(nanos::get);

  @SuppressWarnings("NullAway.Init")
  private ServerSocket service;

  @SuppressWarnings("NullAway.Init")
  ServerSocket server;

  @SuppressWarnings("NullAway.Init")
  ClusterMembers cluster;

  @SuppressWarnings("NullAway.Init")
  static String fingerprint;

  @SuppressWarnings("NullAway.Init")
  String proof;

  @SuppressWarnings("NullAway.Init")
  Admissions admissions;

  final FakeMaster master = new FakeMaster();

  @BeforeAll
  static void createCertificate() throws IOException {
    LocalClusterFolder data = new LocalClusterFolder(clusterFolder);
    fingerprint = ClusterCertificate.of(data).fingerprint(data.login().password());
  }

  @BeforeEach
  void start() throws Exception {
    service = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    threads.execute(this::echo);
    LocalClusterFolder data = new LocalClusterFolder(clusterFolder);
    ClusterCertificate certificate = ClusterCertificate.of(data);
    String password = data.login().password();
    Path shared = Files.createFile(folder.resolve("shared.json"));
    GatewayConfig config =
        new GatewayConfig(
            0,
            "id",
            password,
            "token",
            master.address(),
            Map.of("redis", "127.0.0.1:" + service.getLocalPort(), "kafka-1", "127.0.0.1:1"),
            shared.toString(),
            certificate.keyStore().toString(),
            folder.resolve("sharing-ended").toString(),
            null);
    proof = ClusterCertificate.proofOfKey(certificate.keyStore());
    server = GatewayMain.listen(config);
    cluster = new ClusterMembers(shared, Clock.systemUTC());
    admissions = new Admissions(new GatewayMaster(config), cluster, connections);
    Gateway gateway = new Gateway(admissions, server, threads, timer);
    threads.execute(() -> {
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
    master.close();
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

  GatewayAnswer ask(Object request) throws IOException {
    try (Socket socket =
        PinnedCertificate.socketsFor(fingerprint)
            .createSocket("127.0.0.1", server.getLocalPort())) {
      MessageLine.write(socket, request);
      return MessageLine.read(socket, GatewayAnswer.class);
    }
  }

  GatewayClient client() {
    return new GatewayClient("127.0.0.1", server.getLocalPort(), fingerprint);
  }

  static boolean echoes(Socket socket) throws IOException {
    socket.getOutputStream().write('e');
    return socket.getInputStream().read() == 'e';
  }

  static boolean isOver(Socket socket) {
    try {
      return socket.getInputStream().read() < 0;
    } catch (IOException e) {
      return true;
    }
  }
}
