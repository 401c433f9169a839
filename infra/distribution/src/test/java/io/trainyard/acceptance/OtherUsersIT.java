package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.trainyard.contract.api.Route;
import io.trainyard.localcluster.ServiceKind;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What another user of the same computer can reach: every port, but none of the secrets. If the
 * tests do not run as root, the same user asks, but also without a login.
 */
@InBothModes
@OwnCluster(OwnCluster.SHARED)
@Tag("long")
class OtherUsersIT {

  /**
   * Requests in the protocols of the services, each with a pattern of the answer without a login.
   */
  private static final Map<String, String> REQUESTS =
      Map.of(
          // Kafka: Metadata, version 8. The answer begins with its length and this number.
          "\0\0\0\u0012\0\3\0\b\0\0\0M\0\1x\0\0\0\0\0\0\0",
          "(?s)....\0\0\0M.*",
          // Cassandra: STARTUP. The answer READY, of type 2, means that no login is needed.
          "\4\0\0\0\1\0\0\0\u0016\0\1\0\u000bCQL_VERSION\0\0053.0.0",
          "(?s)\u0084...\2.*",
          "INFO\r\n",
          "(?s)\\$.*");

  /** How long a service may be silent before its answer counts as complete. */
  private static final Duration SILENCE = Duration.ofMillis(500);

  private static final Duration PATIENCE = Duration.ofSeconds(15);

  private final Mode mode;
  private final TestCluster cluster;

  OtherUsersIT(Mode mode) {
    this.mode = mode;
    this.cluster = mode.shared();
  }

  private List<InetSocketAddress> ports() throws IOException {
    assumeTrue(Files.exists(Path.of("/proc/net/tcp")), "finding open ports needs Linux");
    long supervisor =
        new ObjectMapper()
            .readTree(cluster.home().resolve("supervisor.json").toFile())
            .at("/process/pid")
            .asLong();
    return ListeningPorts.of(ProcessHandle.of(supervisor).orElseThrow());
  }

  @Test
  void allPortsAreOnLoopbackAddresses() throws IOException {
    // The supervisor and two nodes; in a cluster another worker, Redis, and two ports each of Kafka
    // and Cassandra.
    assertThat(ports())
        .hasSizeGreaterThanOrEqualTo(mode == Mode.EMBEDDED ? 3 : 9)
        .allMatch(port -> port.getAddress().isLoopbackAddress());
  }

  @Test
  void noServiceAnswersRequestsWithoutALogin() throws IOException {
    try (OtherUserRequests stranger = new OtherUserRequests()) {
      for (InetSocketAddress port : ports()) {
        for (Map.Entry<String, String> request : REQUESTS.entrySet()) {
          assertThat(stranger.ask(port, SILENCE, request.getKey()))
              .as("port %s, request %s", port, request.getKey())
              .doesNotMatch(request.getValue());
        }
      }
    }
  }

  @Test
  void nodesAnswerOnlyTheOpenRoutesWithoutTheToken() throws IOException {
    List<String> nodes = new ArrayList<>(cluster.services(ServiceKind.MASTER));
    nodes.addAll(cluster.services(ServiceKind.WORKER));
    try (OtherUserRequests stranger = new OtherUserRequests()) {
      for (URI node : nodes.stream().map(URI::create).toList()) {
        for (Route route : Route.values()) {
          String answer =
              stranger.ask(
                  new InetSocketAddress(node.getHost(), node.getPort()),
                  PATIENCE,
                  "%s %s HTTP/1.1\r\nHost: %s\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"
                      .formatted(
                          route.method(),
                          route.path().replaceAll("\\{[^}]*}", "x"),
                          node.getAuthority()));
          assertThat(answer).as("%s of %s", route, node).startsWith("HTTP/1.1 ");
          assertThat(answer.startsWith("HTTP/1.1 401 "))
              .as("%s answers %s", route, answer.lines().findFirst())
              .isEqualTo(route.access() == Route.Access.TOKEN);
        }
      }
    }
  }

  @Test
  void onlyTheOwnerCanOpenTheFolderWithTheData() throws IOException {
    assertThat(Files.getPosixFilePermissions(cluster.dataFolder()))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
  }
}
