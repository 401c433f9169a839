package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.home.TrainyardHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Does what docs/operate/backup.md tells an operator to do, with its own words. */
@OwnCluster
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OperatorRecipesIT {
  private static final Path PAGE = Path.of("../../docs/operate/backup.md");
  private static final Map<String, String> PORTS = Map.of("TRAINYARD_PORTS", "any");
  private static final String DATASET = TinyDataset.TABLE.name();

  private final TestCluster cluster = TestCluster.start(PORTS, "--workers", "1");

  @BeforeAll
  void storeData(@TempDir Path folder) throws IOException {
    TinyDataset.TABLE.storeIn(cluster, folder);
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @Test
  void theRestoreBringsBackWhatTheBackupSaved(@TempDir Path folder) throws IOException {
    String file = folder.resolve("backup.zip").toString();
    assertThat(Files.readString(PAGE)).contains("trainyard backup FILE", "trainyard restore FILE");

    assertThat(cluster.succeed("backup", file).out()).startsWith("Backing up ");
    cluster.succeed("dataset", "rm", DATASET);
    assertThat(cluster.succeed("dataset", "list").out()).doesNotContain(DATASET);
    cluster.succeed("restore", file, "--yes");

    assertThat(cluster.succeed("dataset", "list").out()).contains(DATASET);
    assertThat(cluster.succeed("storage", "--json").json().at("/bytes/DATASETS").asLong())
        .isPositive();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("release")
  void anInterruptedBackupLeavesNoFileAndTrainyardRunsAsBefore(boolean killed, @TempDir Path folder)
      throws IOException, InterruptedException {
    List<String> master = cluster.services(ServiceKind.MASTER);

    String said = interruptBackup(folder.resolve("backup.zip"), killed);
    // Both run as processes, which a start needs. After Ctrl+C, `start` waits for the restart.
    ShellCommand.Result next = cluster.succeed(killed ? "storage" : "start");

    if (killed) {
      assertThat(next.err()).contains("A backup was interrupted, and has now been taken back.");
    } else {
      assertThat(said).contains("was cancelled", "Trainyard starts again");
      assertThat(next.err()).doesNotContain("interrupted");
    }
    assertThat(cluster.succeed("dataset", "list").out()).contains(DATASET);
    assertThat(folder).isEmptyDirectory();
    assertThat(cluster.services(ServiceKind.MASTER)).isEqualTo(master);
    assertThat(cluster.services(ServiceKind.WORKER)).hasSize(1);
  }

  /** The JVM treats SIGTERM like Ctrl+C. Returns what the command has printed. */
  private String interruptBackup(Path file, boolean killed)
      throws IOException, InterruptedException {
    Path log = cluster.home().resolve("backup.log");
    ProcessBuilder command =
        new ProcessBuilder("target/trainyard/bin/trainyard", "backup", file.toString());
    command.environment().put("TRAINYARD_HOME", cluster.home().toString());
    Process backup = command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    SupervisorClient supervisor = new SupervisorClient(TrainyardHome.open(cluster.home()));
    await()
        .ignoreExceptions()
        .until(() -> supervisor.status().filter(now -> now.phase().isAlive()).isEmpty());
    if (killed) {
      backup.destroyForcibly();
    } else {
      backup.destroy();
    }
    backup.waitFor();
    return Files.readString(log);
  }

  @Test
  void theUpgradeOfAnArchiveOnlyStopsAndStarts() throws IOException {
    String row =
        Files.readAllLines(PAGE).stream()
            .filter(line -> line.startsWith("| archive |"))
            .findFirst()
            .orElseThrow();
    List<String> commands =
        Pattern.compile("`(.*?)`").matcher(row).results().map(found -> found.group(1)).toList();

    assertThat(commands).containsExactly("trainyard down", "trainyard start");
  }

  @Test
  @Tag("release")
  void unshareReplacesTheSecretsAndKeepsDataWorkersAndPorts() {
    assertThat(cluster.trainyard("up", "--share", "--detach").exitCode()).isZero();
    String token = cluster.trainyard("token").out().strip();
    String password = cluster.login().password();
    List<String> master = cluster.services(ServiceKind.MASTER);
    List<String> workers = cluster.services(ServiceKind.WORKER);

    ShellCommand.Result unshare = cluster.trainyard("unshare");

    assertThat(unshare.exitCode()).as(unshare.out() + unshare.err()).isZero();
    assertThat(cluster.services(ServiceKind.MASTER)).isEqualTo(master);
    assertThat(cluster.services(ServiceKind.WORKER)).isEqualTo(workers);
    assertThat(cluster.services(ServiceKind.GATEWAY)).isEmpty();
    assertThat(cluster.login().password()).isNotEqualTo(password);
    assertThat(
            cluster
                .send(cluster.request("/api/v1/runs").setHeader("Authorization", "Bearer " + token))
                .statusCode())
        .isEqualTo(401);
    assertThat(cluster.get("/api/v1/datasets").body()).contains(DATASET);
    await()
        .untilAsserted(() -> {
          JsonNode health = cluster.getJson("/health");
          assertThat(health.path("status").asText()).as(health.toString()).isEqualTo("UP");
        });
  }
}
