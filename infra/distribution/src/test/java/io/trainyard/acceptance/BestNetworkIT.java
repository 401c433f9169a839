package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.faults.SmallDigitsDataset;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A run stops early; its best network is the model, and the last one can be continued, too. */
@Tag("long")
class BestNetworkIT {
  private static final int EPOCHS = 20;

  private final TestCluster cluster = TestCluster.shared();

  @Test
  void theBestNetworkIsTheModelAndBothCanBeContinued() {
    cluster.storeSmallDigits();
    // The learning rate rises until the network forgets what it has learned in the first epoch.
    Map<String, Object> task =
        Map.of(
            "dataset",
            SmallDigitsDataset.NAME,
            "epochs",
            EPOCHS,
            "learningRate",
            0.2,
            "warmupEpochs",
            4,
            "patience",
            2,
            "units",
            List.of(128, 64),
            "workers",
            1);
    String run = runId(cluster.post("/send_task/mlp", task));

    JsonNode result = result(run);

    int epochs = result.path("epochs").asInt();
    assertThat(epochs).isLessThan(EPOCHS);
    assertThat(result.path("bestEpoch").asInt()).isBetween(1, epochs - 1);
    assertThat(result.path("testAccuracy").asDouble()).isGreaterThan(0.7);
    assertThat(cluster.get("/api/v1/runs/" + run + "/logs").body())
        .contains("stopped early after epoch " + epochs + " of " + EPOCHS);
    JsonNode fromLast = result(continued(run, "last"));
    JsonNode fromBest = result(continued(run, "best"));
    assertThat(fromLast.path("epochs").asInt()).isEqualTo(epochs + 1);
    assertThat(fromBest.path("epochs").asInt()).isEqualTo(epochs + 1);
    assertThat(fromBest.path("trainLoss")).isNotEqualTo(fromLast.path("trainLoss"));
    for (JsonNode continued : List.of(fromLast, fromBest)) {
      for (String field : List.of("bestEpoch", "validationAccuracy", "testAccuracy")) {
        assertThat(continued.path(field)).as(field).isEqualTo(result.path(field));
      }
      assertThat(continued.at("/findings/0/code").asText()).isEqualTo("NO_BETTER_EPOCH");
    }
  }

  private String continued(String run, String from) {
    return runId(
        cluster.post("/api/v1/runs/" + run + "/continue", Map.of("epochs", 1, "from", from)));
  }

  private static String runId(HttpResponse<String> answer) {
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(202);
    return TestCluster.json(answer).path("runId").asText();
  }

  private JsonNode result(String run) {
    await().atMost(Duration.ofMinutes(3)).until(() -> run(run).path("endedAt").isTextual());
    assertThat(run(run).path("state").asText()).as(run(run).toString()).isEqualTo("SUCCEEDED");
    return run(run).path("result");
  }

  private JsonNode run(String run) {
    return cluster.getJson("/api/v1/runs/" + run);
  }
}
