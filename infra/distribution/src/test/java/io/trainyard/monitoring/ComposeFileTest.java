package io.trainyard.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.trainyard.acceptance.ShellCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ComposeFileTest {
  private static final Pattern LOOPBACK =
      Pattern.compile("127\\.0\\.0\\.1:\\$\\{([A-Z0-9_]+_PORT):-(\\d+)}:\\d+");
  private static final Pattern IMAGE = Pattern.compile("image: (\\S+)");

  private final String compose = InfraFiles.text(InfraFiles.COMPOSE.resolve("docker-compose.yml"));

  @Test
  void everyPortOfAClusterThatIsNotSharedIsConfigurableAndListensOnLoopback() {
    Map<String, Integer> ports = new TreeMap<>();
    for (JsonNode service : InfraFiles.compose().path("services")) {
      if (service.path("profiles").toString().equals("[\"share\"]")) {
        continue;
      }
      for (JsonNode published : service.path("ports")) {
        Matcher loopback = LOOPBACK.matcher(published.asText());
        assertThat(loopback.matches()).as(published.asText()).isTrue();
        ports.put(loopback.group(1), Integer.parseInt(loopback.group(2)));
      }
    }

    assertThat(ports)
        .containsOnly(
            Map.entry("MASTER_PORT", 5000),
            Map.entry("WORKER_1_PORT", 8000),
            Map.entry("WORKER_2_PORT", 9001),
            Map.entry("KAFKA_1_PORT", 9092),
            Map.entry("KAFKA_2_PORT", 9093),
            Map.entry("KAFKA_3_PORT", 9094),
            Map.entry("CASSANDRA_1_PORT", 9042),
            Map.entry("CASSANDRA_2_PORT", 9142),
            Map.entry("REDIS_PORT", 6379),
            Map.entry("KAFDROP_PORT", 9000),
            Map.entry("PROMETHEUS_PORT", 9090),
            Map.entry("GRAFANA_PORT", 3000),
            Map.entry("REDIS_EXPORTER_PORT", 9121),
            Map.entry("KAFKA_EXPORTER_PORT", 9308),
            Map.entry("CADVISOR_PORT", 8080));
  }

  @Test
  void everyImageIsPinned() {
    assertThat(IMAGE.matcher(compose).results().map(found -> found.group(1)))
        .hasSizeGreaterThan(8)
        .allMatch(image -> image.matches("[a-z0-9./_-]+:[A-Za-z0-9._-]+"))
        .noneMatch(image -> image.endsWith(":latest"));
  }

  @Test
  void noServicePullsTheImageOfTheNodes() {
    JsonNode file = InfraFiles.compose();
    assertThat(file.at("/x-node/pull_policy").asText()).isEqualTo("never");
    assertThat(file.at("/services/first-start/pull_policy").asText()).isEqualTo("build");
    assertThat(
            IMAGE
                .matcher(compose)
                .results()
                .filter(found -> found.group(1).startsWith("trainyard/")))
        .hasSize(2);
  }

  @Test
  void grafanaAcceptsTheSenderAndKafdropCannotWrite() {
    JsonNode services = InfraFiles.compose().path("services");

    assertThat(services.at("/grafana/environment/GF_SMTP_FROM_ADDRESS").asText())
        .matches(".*:-\\w+@(\\w+\\.)+[a-z]+}");
    assertThat(services.at("/kafdrop/image").asText()).doesNotMatch(".*:(3|4\\.[01])\\..*");
    assertThat(services.at("/kafdrop/environment/CMD_ARGS").asText())
        .contains("--message.sendEnabled=false");
  }

  @Test
  void cadvisorMountsOnlyWhatEveryKindOfDockerCanMount() {
    assertThat(InfraFiles.compose().at("/services/cadvisor/volumes"))
        .extracting(JsonNode::asText)
        .containsExactlyInAnyOrder(
            "/:/rootfs:ro",
            "/sys:/sys:ro",
            "/var/run/docker.sock:/var/run/docker.sock:ro",
            "/run/containerd:/run/containerd:ro");
  }

  @Test
  void noHealthCheckGoesThroughAProxy() {
    assertThat(InfraFiles.compose().path("services").findValues("test"))
        .map(words -> words.toString().replace("\",\"", " "))
        .filteredOn(command -> command.contains("wget"))
        .isNotEmpty()
        .allSatisfy(command -> assertThat(command).contains("wget -Y off "));
  }

  /** Prometheus waits 10 s. After that, it does not learn that the exporter's service is gone. */
  @Test
  void exportersGiveUpOnAStoppedServiceBeforePrometheusDoes() {
    JsonNode services = InfraFiles.compose().path("services");

    for (String exporter : List.of("kafka-exporter", "redis-exporter")) {
      assertThat(services.path(exporter).at("/dns_opt/0").asText()).isEqualTo("ndots:1");
    }
    assertThat(
            services.at("/redis-exporter/environment/REDIS_EXPORTER_CONNECTION_TIMEOUT").asText())
        .matches("[1-4]s");
  }

  @Test
  void theDockerfileOfTheNodesUsesTheSameCassandra() {
    assertThat(InfraFiles.text(InfraFiles.COMPOSE.resolve("node/Dockerfile")))
        .contains(
            "ARG CASSANDRA_IMAGE="
                + InfraFiles.compose().at("/services/cassandra-1/image").asText()
                + "\n");
  }

  @Test
  void documentedSettingsReachTheNodes() {
    String page = InfraFiles.text(InfraFiles.ROOT.resolve("docs/reference/settings.md"));
    List<String> settings =
        Pattern.compile("^\\| `(TRAINYARD_\\w+)` \\|", Pattern.MULTILINE)
            .matcher(page)
            .results()
            .map(found -> found.group(1) + ":")
            .toList();

    assertThat(settings).hasSizeGreaterThan(5).allMatch(compose::contains);
  }

  @Test
  void bothFoldersStartTheSameCluster() {
    assertThat(InfraFiles.text(InfraFiles.ROOT.resolve(".env")))
        .contains("COMPOSE_FILE=infra/compose/docker-compose.yml")
        .contains("COMPOSE_PROJECT_NAME=trainyard");
    assertThat(InfraFiles.text(InfraFiles.COMPOSE.resolve(".env")))
        .contains("COMPOSE_PROJECT_NAME=trainyard");
  }

  @Test
  void dockerComposeReadsTheFileInBothFolders() throws IOException {
    Path tool = OptionalTool.orSkip("docker-compose", "docker-compose");
    for (Path folder : List.of(InfraFiles.ROOT, InfraFiles.COMPOSE)) {
      ShellCommand.Result config =
          ShellCommand.run(
              folder, Map.of(), List.of(tool.toString(), "--profile", "more", "config"));

      assertThat(config.exitCode()).as(config.err()).isZero();
      JsonNode services = new YAMLMapper().readTree(config.out()).path("services");
      assertThat(services.fieldNames())
          .toIterable()
          .contains("master", "worker-1", "worker-2", "worker", "first-start", "grafana");
      assertThat(services.at("/worker-1/depends_on/master/condition").asText())
          .isEqualTo("service_healthy");
    }
  }
}
