package io.trainyard.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.desktop.preferences.SavedCluster;
import io.trainyard.localcluster.home.TrainyardHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ComposeControlTest {
  @TempDir Path folder;

  private Optional<SavedCluster> started() {
    TrainyardHome home = TrainyardHome.open(folder.resolve("home"));
    return new ComposeControl(home, Map.of("TRAINYARD_COMPOSE_DIR", folder.toString()))
        .lastStarted();
  }

  @Test
  void findsTheClusterThatWasStarted() throws IOException {
    assertThat(started()).isEmpty();

    Files.createFile(folder.resolve("docker-compose.yml"));
    assertThat(started()).isEmpty();

    Path secrets = Files.createDirectory(folder.resolve("secrets"));
    Files.writeString(secrets.resolve("token"), "abc\n");
    Files.writeString(
        secrets.resolve("cluster.json"),
        "{\"format\": 1, \"master\": \"http://127.0.0.1:5010\", \"workers\": []}");
    assertThat(started())
        .contains(new SavedCluster(ComposeControl.NAME, "http://127.0.0.1:5010", "abc"));
  }

  @Test
  void reportsTheErrorThatTheLastLineRefersTo() {
    assertThat(
            ComposeControl.failureReason(
                List.of(
                    "Creating trainyard_master_1",
                    "Creating trainyard_kafka-1_1 ... done",
                    "ERROR: for master  Container \"f1\" is unhealthy.",
                    "ERROR: Encountered errors while bringing up the project.",
                    "`docker-compose up --build --detach` failed, see above.")))
        .startsWith("for master  Container \"f1\" is unhealthy.\n")
        .contains("Creating trainyard_kafka-1_1")
        .doesNotContain("see above");
  }

  @Test
  void reportsTheErrorOfComposeVersion2() {
    assertThat(
            ComposeControl.failureReason(
                List.of(
                    " Container trainyard-kafka-1-1  Error",
                    "dependency failed to start: container trainyard-kafka-1-1 is unhealthy",
                    "`docker compose up` failed, see above.")))
        .startsWith("dependency failed to start: container trainyard-kafka-1-1 is unhealthy\n");
  }

  @Test
  void leavesOutContainerIds() {
    String id = "1f4f".repeat(16);
    assertThat(
            ComposeControl.failureReason(
                List.of("ERROR: endpoint kafka-1 (" + id + "): port in use", "failed, see above.")))
        .isEqualTo("endpoint kafka-1: port in use");
  }

  @Test
  void reportsTheLastLine() {
    assertThat(ComposeControl.failureReason(List.of("Docker is not installed.")))
        .isEqualTo("Docker is not installed.");
    assertThat(
            ComposeControl.failureReason(
                List.of("Creating master ... done", "No worker answers yet.")))
        .isEqualTo("No worker answers yet.");
    assertThat(ComposeControl.failureReason(List.of())).isEmpty();
  }
}
