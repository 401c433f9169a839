package io.trainyard.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.acceptance.ShellCommand;
import io.trainyard.contract.codec.Json;
import io.trainyard.localcluster.compose.ComposeFolder;
import io.trainyard.localcluster.sharing.GatewayConfig;
import io.trainyard.localcluster.sharing.GatewayMain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The service {@code gateway}, and the script that prepares its volume at each start. */
@EnabledOnOs(OS.LINUX)
class ComposeSharingTest {
  private final JsonNode gateway = InfraFiles.compose().at("/services/gateway");

  @TempDir Path secrets;
  @TempDir Path volume;

  @BeforeEach
  void createSecrets() throws IOException {
    Files.writeString(secrets.resolve("token"), "the-token\n");
    Files.writeString(secrets.resolve("service-password"), "the-password\n");
    Files.createDirectories(secrets.resolve("certificate"));
  }

  @Test
  void nothingIsOfferedBeforeTheHostHasShared() {
    start();

    assertThat(volume).isEmptyDirectory();
    assertThat(gateway.path("profiles")).extracting(JsonNode::asText).containsExactly("share");
  }

  @Test
  void theGatewayReachesOnlyThePortsThatTheProxyOffersToTheHost() throws IOException {
    share("key");

    GatewayConfig config =
        Json.read(Files.readAllBytes(volume.resolve("config.json")), GatewayConfig.class);
    assertThat(config.accessToken()).isEqualTo("the-token");
    assertThat(config.services()).containsEntry("kafka-2", "127.0.0.1:2").hasSize(7);
    assertThat(config.services().keySet())
        .map(config::routeTo)
        .isSubsetOf(ProxyConfig.read().connections().values());
    assertThat(gateway.at("/ports/0").asText()).endsWith(":" + config.port());
    assertThat(gateway.path("entrypoint"))
        .extracting(JsonNode::asText)
        .contains(GatewayMain.class.getName());
    assertThat(InfraFiles.text(InfraFiles.COMPOSE.resolve("node/Dockerfile")))
        .contains(GatewayMain.class.getName().replace('.', '/') + ".java");
  }

  @Test
  void joinedComputersStayUntilTheKeyChanges() throws IOException {
    share("key");
    Path computers = Files.writeString(volume.resolve("computers.json"), "laptop");
    start();
    assertThat(computers).hasContent("laptop");
    assertThat(volume.resolve("sharing-ended")).doesNotExist();

    share("another key");

    assertThat(computers).isEmptyFile();
    assertThat(volume.resolve("sharing-ended")).exists();
  }

  @Test
  void theEndOfTheSharingLeavesOnlyItsMark() throws IOException {
    share("key");
    Files.delete(key());

    start();

    assertThat(volume.toFile().list()).containsExactly("sharing-ended");
  }

  private Path key() {
    return new ComposeFolder(InfraFiles.COMPOSE, secrets).certificateFolder().resolve("key.p12");
  }

  private void share(String key) throws IOException {
    Files.writeString(key(), key);
    start();
  }

  private void start() {
    String script = InfraFiles.COMPOSE.resolve("node/sharing.sh").toString();
    ShellCommand.Result result =
        ShellCommand.run(
            volume,
            Map.of(
                "CLUSTER_ID", "id", "KAFKA_1_PORT", "1", "KAFKA_2_PORT", "2", "KAFKA_3_PORT", "3"),
            List.of("sh", "-c", "bash \"$0\" \"$1\" . $(id -u)", script, secrets.toString()));
    assertThat(result.exitCode()).as(result.err()).isZero();
  }
}
