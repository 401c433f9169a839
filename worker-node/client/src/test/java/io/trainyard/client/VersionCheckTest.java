package io.trainyard.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.api.Version;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VersionCheckTest {
  private static final String OWN = Version.CURRENT.text();

  private final StubNode node = new StubNode();
  private final List<String> requests = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() {
    node.close();
  }

  /** An empty version stands for a node that states none. */
  private ClusterClient clusterOf(String version) {
    return node.on(
            "/",
            exchange -> {
              String stated = exchange.getRequestHeaders().getFirst(Version.HEADER);
              requests.add(exchange.getRequestMethod() + " " + stated);
              byte[] body = Golden.answer(Route.LEFTOVERS).orElseThrow();
              if (!version.isEmpty()) {
                exchange.getResponseHeaders().set(Version.HEADER, version);
              }
              exchange.getResponseHeaders().set("Content-Type", "application/json");
              boolean head = exchange.getRequestMethod().equals("HEAD");
              exchange.sendResponseHeaders(200, head ? -1 : body.length);
              exchange.getResponseBody().write(head ? new byte[0] : body);
              exchange.close();
            })
        .client()
        .cluster();
  }

  @ParameterizedTest
  @CsvSource({
    "'', 'the cluster has 0.7.0 or earlier; update the cluster'",
    "0.7.9, 'the cluster has 0.7.9; update the cluster'",
    "99.0.0, 'the cluster has 99.0.0; update this program to 99.0.0.'"
  })
  void aNodeOfAnotherVersionGetsNoRequestThatChangesSomething(String version, String sentence) {
    ClusterClient cluster = clusterOf(version);

    assertThatThrownBy(cluster::prune)
        .isInstanceOfSatisfying(
            TrainyardException.class,
            refusal -> assertThat(refusal.code()).isEqualTo(ErrorCode.UPGRADE_NEEDED))
        .hasMessageStartingWith("This program is Trainyard " + OWN)
        .hasMessageContaining(sentence);
    assertThatThrownBy(cluster::leftovers).hasMessageContaining(sentence);
    assertThat(requests).containsExactly("HEAD " + OWN, "GET " + OWN);
  }

  @Test
  void aNodeOfTheSameVersionIsAskedForItOnlyOnce() {
    ClusterClient cluster = clusterOf(OWN);

    assertThat(cluster.prune()).isEqualTo(cluster.prune());
    assertThat(requests).containsExactly("HEAD " + OWN, "POST " + OWN, "POST " + OWN);
  }
}
