package io.trainyard.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.port.PortAvailability;
import io.trainyard.localcluster.supervise.ServiceStatus;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two users, or two homes of one user, start a local cluster in the same second. */
@Tag("long")
@Tag("release")
class SimultaneousStartsIT {
  @TempDir Path firstHome;
  @TempDir Path secondHome;

  @AfterEach
  void stop() {
    session(firstHome).run("down");
    session(secondHome).run("down");
  }

  @Test
  void onlyOneClusterGetsAPortAndBothRunSideBySide() throws IOException {
    String port = "redis=" + PortAvailability.ofThisMachine().anyFree("127.0.0.1");
    CommandSession first = session(firstHome);
    CommandSession second = session(secondHome);

    CompletableFuture<Integer> other =
        CompletableFuture.supplyAsync(() -> up(first, port), DaemonThreads.perTask("test"));
    boolean secondWon = up(second, port) == 0;

    assertThat(other.join() == 0).as(first.err() + second.err()).isNotEqualTo(secondWon);
    CommandSession refused = secondWon ? first : second;
    assertThat(refused.err()).contains("requested for redis, is in use");

    assertThat(refused.run("up", "--services-only", "--detach")).as(refused.err()).isZero();
    Set<String> addresses = new HashSet<>();
    for (Path home : List.of(firstHome, secondHome)) {
      List<ServiceStatus> services =
          new SupervisorClient(TrainyardHome.open(home)).status().orElseThrow().services();
      assertThat(services).hasSize(3).allMatch(s -> s.isUp() && s.restarts() == 0);
      services.forEach(service -> addresses.add(service.address()));
    }
    assertThat(addresses).hasSize(6);
  }

  private static int up(CommandSession session, String port) {
    return session.run("up", "--services-only", "--detach", "--port", port);
  }

  private static CommandSession session(Path home) {
    return new CommandSession(home, false, "");
  }
}
