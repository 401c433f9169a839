package io.trainyard.cli.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.cli.CommandTestCluster;
import io.trainyard.cli.ExampleRuns;
import io.trainyard.cli.text.PersonText;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.search.SearchList;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The master answers with a kind of run, a state and events that no version has. */
class NewerMasterTest {
  private static final String SCRIPT =
      """
      {"runId": "s-1", "state": "HIBERNATING", "reason": "It sleeps.", "model": "SCRIPT",
       "since": "2026-11-23T20:00:00Z", "submittedAt": "2026-11-23T20:00:00Z",
       "endedAt": "2026-11-23T20:30:00Z",
       "archived": false, "priority": 0, "attempt": 1, "losses": 0, "tags": [], "attempts": [],
       "script": {"file": "train.py"}, "hyperparameters": {"beams": 4},
       "result": {"metrics": {"BLEU": 0.41}}}
      """;

  private static final String EVENTS =
      """
      event: state
      data: {"runId":"s-1","state":"MIGRATING","attempt":1}

      event: metric
      data: {"type":"scalar","name":"BLEU","value":0.4}

      event: artifact
      data: {"file":"plot.png"}

      event: end
      data: {}

      """;

  private final CommandTestCluster cluster = new CommandTestCluster();

  @BeforeEach
  void answer() throws IOException {
    JsonNode run = tree(SCRIPT);
    cluster
        .on(
            "/api/v1/runs",
            Map.of("runs", List.of(run, ExampleRuns.queued("r-1", "x")), "total", 2))
        .on("/api/v1/runs/s-1", run)
        .on("/api/v1/searches", new SearchList(List.of()))
        .on("/logs/stream", exchange -> CommandTestCluster.events(exchange, EVENTS));
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void listsTheRunBesideKnownOnes() {
    assertThat(cluster.run("runs")).isZero();

    assertThat(cluster.out())
        .containsPattern("s-1 +- +SCRIPT +- +HIBERNATING +metrics.BLEU 0.41")
        .contains("r-1");
  }

  @Test
  void showsAllThatWasSentAndNoStandIn() {
    assertThat(cluster.run("show", "s-1")).isZero();

    assertThat(cluster.out())
        .contains(
            "HIBERNATING: It sleeps.", "SCRIPT", "file train.py", "beams 4", "metrics.BLEU 0.41")
        .doesNotContain("MLP", "CANCELLED", "epochs", "dataset");
    assertThat(cluster.err()).isEmpty();
  }

  @Test
  void printsTheJsonThatWasSent() throws IOException {
    assertThat(cluster.run("show", "s-1", "--json")).isZero();
    assertThat(cluster.run("runs", "--json")).isZero();

    assertThat(tree(cluster.lines().get(0))).isEqualTo(tree(SCRIPT));
    assertThat(cluster.lines().get(1)).contains(Json.text(tree(SCRIPT)));
  }

  @Test
  void comparesTheRunWithAKnownOne() {
    byte[] history = Golden.answer(Route.RUN_METRICS).orElseThrow();
    cluster.on("/api/v1/runs/r-1", ExampleRuns.queued("r-1", "x"));
    for (String run : List.of("s-1", "r-1")) {
      cluster.on(
          "/api/v1/runs/" + run + "/metrics",
          exchange -> CommandTestCluster.json(exchange, 200, Json.tree(history)));
    }

    assertThat(cluster.run("compare", "s-1", "r-1")).isZero();

    assertThat(cluster.out()).contains("HIBERNATING", "SCRIPT").doesNotContain("CANCELLED");
  }

  @Test
  void followsTheRunToItsEnd() {
    assertThat(cluster.run("logs", "-f", "s-1")).isZero();

    assertThat(cluster.lines())
        .containsExactly(
            "run s-1 is MIGRATING",
            "metric {\"type\":\"scalar\",\"name\":\"BLEU\",\"value\":0.4}",
            "artifact {\"file\":\"plot.png\"}");
  }

  @Test
  void followsTheRunInJson() {
    assertThat(cluster.run("logs", "-f", "s-1", "--json")).isZero();

    assertThat(cluster.out())
        .contains("\"state\":\"MIGRATING\"", "{\"event\":\"artifact\",\"file\":\"plot.png\"}");
  }

  @Test
  void showsAnUnknownStateOfAnEncoder() throws IOException {
    cluster.on("/api/v1/encoders", golden(Route.ENCODERS, "MISSING", "VERIFYING"));

    assertThat(cluster.run("encoder", "list")).isZero();

    assertThat(cluster.out()).contains("VERIFYING").doesNotContain("missing");
  }

  @Test
  void showsAnUnknownMethodOfASearch() throws IOException {
    JsonNode search = golden(Route.SEARCH, "ASHA", "BAYES");
    String id = search.path("searchId").asText();
    cluster.on("/api/v1/searches/" + id, search);

    assertThat(cluster.run("search", "show", id)).isZero();

    assertThat(cluster.out()).contains("BAYES, 3 trials");
  }

  @Test
  void namesAnUnknownRoleOfTheCaller() throws IOException {
    cluster.on("/api/v1/me", golden(Route.ME, "MEMBER", "OWNER"));

    assertThat(PersonText.you(cluster.client().people().me()))
        .isEqualTo("You are alice, an OWNER.");
  }

  private static JsonNode golden(Route route, String known, String newer) throws IOException {
    return tree(new String(Golden.answer(route).orElseThrow(), UTF_8).replace(known, newer));
  }

  private static JsonNode tree(String json) throws IOException {
    return Json.tree(json.getBytes(UTF_8));
  }
}
