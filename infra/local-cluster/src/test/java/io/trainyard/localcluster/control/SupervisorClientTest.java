package io.trainyard.localcluster.control;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.StubServer;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.process.ProcessIdentity;
import io.trainyard.localcluster.supervise.LocalClusterPhase;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(180)
class SupervisorClientTest {
  private static final LocalClusterStatus STATUS =
      new LocalClusterStatus(
          LocalClusterPhase.READY,
          "default",
          2,
          1,
          1,
          List.of(),
          Map.of(),
          null,
          null,
          List.of(),
          null,
          null);

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "HTTP/1.1 202 Accepted\r\nContent-Length: 100\r\n\r\n",
        "HTTP/1.1 202 Accepted\r\nContent-Length: 100\r\n\r\n{\"phase\":"
      })
  void treatsASupervisorThatExitsWhileAnsweringAsStopped(String said) throws Exception {
    try (ServerSocket supervisor = new ServerSocket(0, 4, InetAddress.getLoopbackAddress())) {
      TrainyardHome home = homeWithSupervisorAt(supervisor.getLocalPort());
      var answering =
          CompletableFuture.runAsync(() -> answer(supervisor, said), DaemonThreads.perTask("test"));

      assertThat(new SupervisorClient(home).down()).isEmpty();

      supervisor.close();
      answering.join();
    }
  }

  @Test
  void repeatsARequestWithoutAnAnswer() throws Exception {
    AtomicInteger calls = new AtomicInteger();
    try (StubServer supervisor = new StubServer()) {
      supervisor.on(
          "/status",
          exchange -> {
            if (calls.incrementAndGet() > 1) {
              StubServer.json(exchange, 200, STATUS);
            }
          });
      TrainyardHome home = homeWithSupervisorAt(supervisor.address().getPort());

      SupervisorClient client = new SupervisorClient(home, Duration.ofMillis(500));

      // A watch has so many attempts that a busy computer answers one of them in time.
      assertThat(client.statusAfter(SupervisorServer.NO_REVISION, Duration.ZERO))
          .map(SupervisorClient.Answer::status)
          .contains(STATUS);
    }
  }

  @Test
  void asksAgainAndExplainsWhatToDoIfTheSupervisorNeverAnswers() throws Exception {
    try (ServerSocket supervisor = new ServerSocket(0, 4, InetAddress.getLoopbackAddress())) {
      TrainyardHome home = homeWithSupervisorAt(supervisor.getLocalPort());
      SupervisorClient client = new SupervisorClient(home, Duration.ofMillis(50));

      assertThatThrownBy(client::status)
          .isInstanceOf(LocalClusterException.class)
          .hasMessageContaining("trainyard down");
      supervisor.setSoTimeout(60_000);
      for (int attempt = 0; attempt < 2; attempt++) {
        supervisor.accept().close();
      }
    }
  }

  @Test
  void explainsThatAChangeWithoutAnAnswerMayStillHappen() throws Exception {
    try (ServerSocket supervisor = new ServerSocket(0, 4, InetAddress.getLoopbackAddress())) {
      TrainyardHome home = homeWithSupervisorAt(supervisor.getLocalPort());

      assertThatThrownBy(new SupervisorClient(home, Duration.ofMillis(50))::share)
          .isInstanceOf(LocalClusterException.class)
          .hasMessageContainingAll("may still do", "trainyard status");
    }
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the local cluster does not run there")
  void aShutdownEndsASupervisorThatDoesNotAnswer() throws Exception {
    Process supervisor = new ProcessBuilder("sleep", "600").start();
    try (ServerSocket silent = new ServerSocket(0, 4, InetAddress.getLoopbackAddress())) {
      TrainyardHome home = homeWithSupervisor(supervisor.pid(), silent.getLocalPort());

      new LocalClusterShutdown(new SupervisorClient(home, Duration.ofMillis(50))).requestShutdown();

      assertThat(supervisor.onExit()).succeedsWithin(Duration.ofMinutes(1));
    } finally {
      supervisor.destroyForcibly();
    }
  }

  @Test
  void findsNoSupervisorInAnEmptyHome() throws Exception {
    assertThat(new SupervisorClient(TrainyardHome.open(folder)).status()).isEmpty();
  }

  private TrainyardHome homeWithSupervisorAt(int port) throws IOException {
    return homeWithSupervisor(ProcessHandle.current().pid(), port);
  }

  private TrainyardHome homeWithSupervisor(long pid, int port) throws IOException {
    TrainyardHome home = TrainyardHome.open(folder);
    new SupervisorFile(ProcessIdentity.of(pid).orElseThrow(), port).write(home.supervisorFile());
    return home;
  }

  /**
   * Answers every connection until the socket is closed, because Java repeats a request that got no
   * byte of an answer.
   */
  private static void answer(ServerSocket supervisor, String said) {
    while (!supervisor.isClosed()) {
      try (Socket caller = supervisor.accept()) {
        byte[] request = new byte[4096];
        assertThat(caller.getInputStream().read(request)).isPositive();
        caller.getOutputStream().write(said.getBytes(US_ASCII));
      } catch (IOException e) {
        assertThat(supervisor.isClosed()).as("%s", e).isTrue();
      }
    }
  }
}
