package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A run with folds on the two workers of a local cluster. */
@Tag("long")
@OwnCluster(OwnCluster.SHARED)
class FoldsIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** Enough for a pause, and for a helper to join after it. */
  private static final int EPOCHS = 8;

  private final TestCluster cluster = TestCluster.sharedCluster();
  private final List<String> runs = new ArrayList<>();

  @BeforeEach
  void storeData() {
    cluster.storeSyntheticDigits();
  }

  @AfterEach
  void cancel() {
    runs.forEach(cluster::cancel);
  }

  @Test
  void theModelIsTheSameAfterAPauseAndAKilledHelper() {
    JsonNode undisturbed = cluster.awaitSuccess(submit(EPOCHS, "best"));
    assertThat(undisturbed.at("/result/workers").findValuesAsText("workers")).contains("2");
    assertThat(undisturbed.at("/result/testAccuracy").asDouble()).isGreaterThan(0.8);

    String run = submit(EPOCHS, "best");
    awaitRun(run, view -> view.at("/progress/iteration").asLong() > 0);
    cluster.post("/api/v1/runs/" + run + "/pause", Map.of());
    awaitRun(run, view -> view.path("state").asText().equals("PAUSED"));
    cluster.post("/api/v1/runs/" + run + "/resume", Map.of());
    helperOf(awaitRun(run, view -> view.at("/progress/workers/speeds").size() == 2))
        .destroyForcibly();
    JsonNode disturbed = cluster.awaitSuccess(run);

    assertThat(disturbed.path("attempts")).hasSize(2);
    assertThat(disturbed.at("/attempts/1/resumedFrom").asLong()).isPositive();
    assertThat(disturbed.at("/result/modelId")).isEqualTo(undisturbed.at("/result/modelId"));
  }

  @Test
  void aRunContinuesFromTheNetworksOfItsModel() {
    JsonNode first = cluster.awaitSuccess(submit(1, "last"));

    ShellCommand.Result continued =
        cluster.trainyard("continue", first.path("runId").asText(), "--epochs", "1", "--json");

    JsonNode second = cluster.awaitSuccess(continued.lastJson().required("runId").asText());
    assertThat(second.at("/result/epochs").asInt()).isEqualTo(2);
    assertThat(second.at("/result/trainLoss").asDouble())
        .isLessThan(0.9 * first.at("/result/trainLoss").asDouble());
  }

  private String submit(int epochs, String keep) {
    Map<String, Object> task =
        Map.of(
            "dataset",
            "synthetic-digits",
            "epochs",
            epochs,
            "workers",
            2,
            "folds",
            5,
            "units",
            List.of(64),
            "keep",
            keep);
    String run = TestCluster.json(cluster.post("/send_task/MLP", task)).required("runId").asText();
    runs.add(run);
    return run;
  }

  private JsonNode awaitRun(String run, Predicate<JsonNode> condition) {
    return await().atMost(TIMEOUT).until(() -> cluster.getJson("/api/v1/runs/" + run), condition);
  }

  private ProcessHandle helperOf(JsonNode run) {
    String owner = run.path("worker").asText();
    return cluster.status().services().stream()
        .filter(service -> service.name().startsWith("worker-") && !service.name().equals(owner))
        .flatMap(service -> Stream.ofNullable(service.pid()))
        .flatMap(pid -> ProcessHandle.of(pid).stream())
        .findFirst()
        .orElseThrow();
  }
}
