package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** A new home trains without a cluster. The tests follow one another in that home. */
@OwnCluster
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class EmbeddedIT {
  private static final Map<String, String> SETTINGS = Map.of("TRAINYARD_PORTS", "any,kafka-1=9192");

  @SuppressWarnings("NullAway.Init")
  private static TestCluster home;

  private static String table = "";

  @BeforeAll
  static void newHome(@TempDir Path folder) throws IOException {
    table = TinyDataset.TABLE.content().write(folder).toString();
    home = TestCluster.stopped(Path.of(System.getProperty("java.io.tmpdir")), SETTINGS);
  }

  @AfterAll
  static void stop() {
    home.close();
  }

  @Test
  @Order(1)
  void twoCommandsThatStartAtOnceTrainWithoutServices() {
    CompletableFuture<ShellCommand.Result> other =
        CompletableFuture.supplyAsync(() -> train("other"), work -> new Thread(work).start());
    ShellCommand.Result first = train("first", "--workers", "2");
    String output = first.out() + first.err() + other.join().out() + other.join().err();

    assertThat(output)
        .containsOnlyOnce("Starting the embedded mode")
        .containsOnlyOnce("one worker trains on all cores; `trainyard up`")
        .doesNotContainIgnoringCase("kafka", "cassandra", "redis");
    assertThat(names()).containsExactly("master-1", "worker-1");
    // A new process looks like its parent for a moment.
    await()
        .untilAsserted(() ->
            assertThat(serviceProcesses())
                .containsExactlyInAnyOrderElementsOf(
                    home.status().services().stream().map(ServiceStatus::pid).toList()));
  }

  @Test
  @Order(2)
  void theIdleWorkerEndsAndTheStatusTellsTheTruth() {
    await().pollInterval(Duration.ofSeconds(1)).until(() -> names().equals(List.of("master-1")));

    JsonNode status =
        await()
            .until(
                () -> home.succeed("status", "--json").json(),
                now -> now.at("/health/status").asText().equals("UP"));
    assertThat(status.at("/cluster/name").asText()).isEqualTo("embedded");
    assertThat(status.at("/cluster/state").asText()).isEqualTo("READY");
    assertThat(status.at("/cluster/copies").asInt()).isEqualTo(1);

    assertThat(status.at("/health/mode").asText()).isEqualTo("embedded");
    assertThat(home.succeed("status").out())
        .contains("The embedded mode is running:", "A worker starts when there is work")
        .doesNotContainIgnoringCase("kafka", "cassandra", "redis");
  }

  @Test
  @Order(3)
  void theWorkerComesBackForARun() {
    train("again");

    assertThat(names()).containsExactly("master-1", "worker-1");
  }

  @Test
  @Order(4)
  void readingStartsTheMasterAloneAndRotatingKeepsTheMode() {
    assertThat(home.succeed("down").out()).contains("The embedded mode has stopped");

    assertThat(home.succeed("runs", "--json").json().path("runs")).hasSize(3);
    assertThat(names()).containsExactly("master-1");
    String master = home.status().services().get(0).address();
    home.succeed("rotate");

    assertThat(home.services(ServiceKind.MASTER)).containsExactly(master);
    assertThat(home.succeed("status").out()).contains("The embedded mode is running:");
    assertThat(home.home().resolve("box-default")).doesNotExist();
  }

  @Test
  @Order(5)
  void workersCanBeAddedAndAllRemoved() {
    assertThat(home.succeed("worker", "add").out()).contains("worker-1 is up");
    home.succeed("worker", "remove", "worker-1");

    assertThat(names()).containsExactly("master-1");
  }

  private static ShellCommand.Result train(String name, String... more) {
    Stream<String> common =
        Stream.of("train", "mlp", table, "--label", "fruit", "--epochs", "2", "--name", name);
    return home.succeed(Stream.concat(common, Stream.of(more)).toArray(String[]::new));
  }

  /** Leaves out the system's tools against sleep, which the supervisor starts during a run. */
  private static List<Long> serviceProcesses() {
    return ProcessHandle.of(home.status().supervisorPid())
        .orElseThrow()
        .descendants()
        .filter(each -> each.info().command().orElse("").matches(".*(java|-server)"))
        .map(ProcessHandle::pid)
        .toList();
  }

  private static List<String> names() {
    return home.status().services().stream().map(ServiceStatus::name).toList();
  }
}
