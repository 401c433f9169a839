package io.trainyard.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;

/** Other users of the host reach only containers that ask for a login. */
class ComposeAccessTest {
  /** They ask for a login at all of their ports, and need a network that leads to the outside. */
  private static final Set<String> REACHABLE = Set.of("master", "grafana", "proxy", "gateway");

  private static final String SCRIPT = "/etc/nginx/proxy.sh";

  private static final Pattern CLASS = Pattern.compile("authenticator\\.class_name=(\\S+)");
  private static final Pattern SECRET = Pattern.compile("/run/trainyard/([a-z0-9.-]+)");
  private static final Pattern OWNER = Pattern.compile("\\b(\\w+)=(\\d+)\\b");

  private final JsonNode compose = InfraFiles.compose();
  private final JsonNode services = compose.path("services");
  private final ProxyConfig proxy = ProxyConfig.read();
  private final String firstStart =
      InfraFiles.text(InfraFiles.COMPOSE.resolve("node/first-start.sh"));

  @Test
  void onlyServicesWithALoginAreOnANetworkOfTheHost() {
    assertThat(services).hasSizeGreaterThan(REACHABLE.size());
    services
        .properties()
        .forEach(service -> {
          JsonNode value = service.getValue();
          boolean reachable = REACHABLE.contains(service.getKey());
          if (value.path("network_mode").asText().equals("none")) {
            assertThat(value.has("networks")).as(service.getKey()).isFalse();
          } else {
            assertThat(value.has("network_mode")).as(service.getKey()).isFalse();
            assertThat(texts(value.path("networks")))
                .as(service.getKey())
                .isEqualTo(reachable ? List.of("inside", "default") : List.of("inside"));
          }
        });
  }

  /**
   * Docker releases the ports of a container that ends. Another user could then take one and
   * receive the token or a password. The container of the proxy does not end with nginx. Clients of
   * the gateway check its certificate.
   */
  @Test
  void onlyTheProxyPublishesPortsSoThatTheyStayTakenWhileAServiceRestarts() {
    services
        .properties()
        .forEach(service ->
            assertThat(service.getValue().has("ports"))
                .as(service.getKey())
                .isEqualTo(Set.of("proxy", "gateway").contains(service.getKey())));

    assertThat(texts(services.at("/proxy/entrypoint"))).containsExactly("sh", SCRIPT);
    assertThat(services.path("proxy").has("command")).isFalse();
    assertThat(texts(services.at("/proxy/volumes"))).contains("./proxy/proxy.sh:" + SCRIPT + ":ro");
  }

  @Test
  void theHostHasNoAddressOnTheNetworkInside() {
    JsonNode inside = compose.at("/networks/inside");

    assertThat(inside.path("internal").asBoolean()).isTrue();
    assertThat(inside.path("enable_ipv6").asBoolean(true)).isFalse();
    assertThat(inside.path("driver_opts").path("com.docker.network.bridge.inhibit_ipv4").asText())
        .isEqualTo("true");
  }

  @Test
  void theProxyForwardsConnectionsOnlyToPortsThatNeedALogin() {
    assertThat(proxy.connections().values())
        .containsExactlyInAnyOrder(
            "master:5000",
            "worker-1:8000",
            "worker-2:9001",
            "grafana:3000",
            "kafka-1:9092",
            "kafka-2:9092",
            "kafka-3:9092",
            "cassandra-1:9042",
            "cassandra-2:9142",
            "redis:6379");
    assertThat(proxy.pages()).hasSize(5);
    assertThat(ProxyConfig.text().substring(ProxyConfig.text().indexOf("\nhttp {")))
        .containsOnlyOnce("server {")
        .containsOnlyOnce("auth_basic trainyard;")
        .containsOnlyOnce("auth_basic_user_file /run/trainyard/proxy-users;")
        .doesNotContain("auth_basic off", "satisfy", "include");
  }

  @Test
  void theLabelOfEachServiceBehindTheProxyIsItsPublishedAddress() {
    List<String> published = new ArrayList<>();
    services
        .properties()
        .forEach(service -> {
          JsonNode address = service.getValue().path("labels").path("trainyard.address");
          if (!address.isMissingNode() && !service.getValue().has("ports")) {
            published.add(address.asText() + ":" + proxy.portOf(service.getKey()));
          }
        });

    assertThat(texts(services.at("/proxy/ports"))).containsExactlyInAnyOrderElementsOf(published);
  }

  @Test
  void kafkaNeedsThePasswordForNodesAndTheHost() {
    for (String broker : List.of("kafka-1", "kafka-2", "kafka-3")) {
      JsonNode settings = services.path(broker).path("environment");
      assertThat(settings.path("KAFKA_LISTENERS").asText())
          .contains("NODES://:19093", "OUTSIDE://:9092");
      assertThat(settings.path("KAFKA_LISTENER_SECURITY_PROTOCOL_MAP").asText().split(",", -1))
          .contains("NODES:SASL_PLAINTEXT", "OUTSIDE:SASL_PLAINTEXT");
      assertThat(settings.path("KAFKA_OPTS").asText())
          .isEqualTo("-Djava.security.auth.login.config=/run/trainyard/kafka-jaas.conf");
    }
  }

  /** Clients can take localhost for ::1, where another user can listen. */
  @Test
  void clientsOnTheHostConnectOnlyToTheAddressOfThePublishedPorts() {
    assertThat(compose.toString()).doesNotContain("localhost:$");
    assertThat(firstStart).contains("127.0.0.1:").doesNotContain("localhost");
  }

  @Test
  void cassandraNeedsThePassword() {
    for (String node : List.of("cassandra-1", "cassandra-2")) {
      JsonNode settings = services.path(node).path("environment");
      String options = settings.path("JVM_EXTRA_OPTS").asText();
      assertThat(options)
          .contains("-Dcassandra.config.allow_system_properties=true ")
          .contains("-Dtrainyard.password-file=/run/trainyard/cassandra-password ");
      assertThat(CLASS.matcher(options).results().map(name -> name.group(1).replace('.', '/')))
          .hasSize(1)
          .allMatch(name ->
              Files.exists(
                  InfraFiles.ROOT.resolve(
                      "infra/services/cassandra/src/main/java/" + name + ".java")));
      assertThat(settings.path("EXTRA_CLASSPATH").asText())
          .isEqualTo("/run/trainyard/cassandra-login.jar");
    }
  }

  @Test
  void redisNeedsThePassword() {
    assertThat(texts(services.at("/redis/command")))
        .containsSequence("--aclfile", "/run/trainyard/redis-users.acl");
    assertThat(firstStart).contains("\nuser default off\n");
  }

  @Test
  void theFirstStartCreatesEverySecretForTheUserOfTheService() {
    Map<String, String> owners =
        OWNER
            .matcher(firstStart)
            .results()
            .collect(Collectors.toMap(owner -> owner.group(1), owner -> owner.group(2)));
    for (String service : List.of("kafka-1", "redis", "redis-exporter", "proxy")) {
      String owner = owners.get(service.replaceAll("-.*", ""));
      assertThat(services.path(service).path("user").asText()).startsWith(owner + ":");
    }

    assertThat(SECRET.matcher(compose + ProxyConfig.text()).results().map(file -> file.group(1)))
        .contains("proxy-users", "kafka-jaas.conf", "redis-exporter.json")
        .allMatch(file ->
            firstStart.contains("/" + file + " ") || firstStart.contains("/" + file + "\n"));
  }

  private static List<String> texts(JsonNode values) {
    return StreamSupport.stream(values.spliterator(), false).map(JsonNode::asText).toList();
  }
}
