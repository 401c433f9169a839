package io.trainyard.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Commands show the name of a dataset although runs and searches were submitted with its id. */
class DatasetsByIdTest {
  private static final String ID =
      "9c1f6a0e5b7d4c3288f1e0d94a6b57c2e3f40816a5d9b2c7f1038e6d4b5a9c70";

  private final CommandTestCluster cluster = new CommandTestCluster();

  @BeforeEach
  void answerWithIds() throws IOException {
    cluster.on("/api/v1/runs", byId(Route.RUNS));
    JsonNode run = byId(Route.RUN);
    cluster.on("/api/v1/runs/" + run.path("runId").asText(), run);
    cluster.on("/api/v1/searches", byId(Route.SEARCHES));
    JsonNode search = byId(Route.SEARCH);
    cluster.on("/api/v1/searches/" + search.path("searchId").asText(), search);
    cluster.on("/api/v1/models", byId(Route.MODELS));
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private static JsonNode byId(Route route) throws IOException {
    String golden = new String(Golden.answer(route).orElseThrow(), UTF_8);
    return Json.tree(
        golden
            .replaceAll("\"dataset\": \"[^\"]*\"", "\"dataset\": \"" + ID + "\"")
            .getBytes(UTF_8));
  }

  @Test
  void tablesShowTheName() throws IOException {
    cluster.on("/api/v1/datasets", Json.tree(Golden.answer(Route.DATASETS).orElseThrow()));

    for (String command : List.of("runs", "search list", "model list", "search show last")) {
      int before = cluster.out().length();
      assertThat(cluster.run(command.split(" ", -1))).as(cluster.err()).isZero();
      assertThat(cluster.out().substring(before))
          .as(command)
          .contains("mnist")
          .doesNotContain(ID.substring(0, 8));
    }
  }

  @Test
  void detailsOfARunShowTheNameAndTheId() throws IOException {
    cluster.on("/api/v1/datasets", Json.tree(Golden.answer(Route.DATASETS).orElseThrow()));

    assertThat(cluster.run("show", byId(Route.RUN).path("runId").asText())).isZero();

    assertThat(cluster.lines()).contains("dataset     mnist", "dataset id  " + ID);
  }

  @Test
  void jsonKeepsTheIdAndDoesNotNeedTheNames() {
    assertThat(cluster.run("runs", "--json")).isZero();

    assertThat(cluster.out()).contains("\"dataset\":\"" + ID + "\"");
  }

  @Test
  void idIsShortenedWhileTheDatasetsAreUnavailable() {
    cluster.refusing("/api/v1/datasets", ErrorCode.CASSANDRA_UNAVAILABLE, "Cassandra is down.");

    assertThat(cluster.run("runs")).isZero();

    assertThat(cluster.out()).contains(ID.substring(0, 8)).doesNotContain(ID);
  }
}
