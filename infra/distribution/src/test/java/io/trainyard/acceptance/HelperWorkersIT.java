package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two workers learn one run together. */
@Tag("long")
@OwnCluster(OwnCluster.SHARED)
class HelperWorkersIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final TestCluster cluster = TestCluster.sharedCluster();
  private final List<String> runs = new ArrayList<>();

  @Test
  void theResultIsTheSameIfTheHelperIsKilled() {
    cluster.storeSyntheticDigits();
    JsonNode undisturbed = cluster.awaitSuccess(submit());
    assertThat(undisturbed.path("result").path("workers").toString())
        .isEqualTo("[{\"iteration\":1,\"workers\":2}]");

    String run = submit();
    await().atMost(TIMEOUT).until(() -> run(run).at("/progress/workers/speeds").size() == 2);
    helperOf(run(run)).destroyForcibly();
    JsonNode disturbed = cluster.awaitSuccess(run);

    assertThat(disturbed.path("attempts")).hasSize(1);
    assertThat(disturbed.path("result").path("modelId"))
        .isEqualTo(undisturbed.path("result").path("modelId"));
  }

  @Test
  void aWorkerOfTheSameComputerDoesNotHelpUnasked() {
    cluster.storeSyntheticDigits();

    JsonNode ended =
        cluster.awaitSuccess(submit(Map.of("dataset", "synthetic-digits", "epochs", 1)));

    assertThat(ended.path("result").has("workers")).as(ended.toString()).isFalse();
  }

  @AfterEach
  void cancel() {
    runs.forEach(cluster::cancel);
  }

  private String submit() {
    return submit(Map.of("dataset", "synthetic-digits", "epochs", 1, "workers", 2));
  }

  private String submit(Map<String, Object> task) {
    String run = TestCluster.json(cluster.post("/send_task/CNN", task)).path("runId").asText();
    runs.add(run);
    return run;
  }

  private JsonNode run(String run) {
    return cluster.getJson("/api/v1/runs/" + run);
  }

  /** The process of the worker that helps. */
  private ProcessHandle helperOf(JsonNode run) {
    String owner = run.path("worker").asText();
    return cluster.status().services().stream()
        .filter(service -> service.name().startsWith("worker-"))
        .filter(service -> !service.name().equals(owner))
        .flatMap(service -> Stream.ofNullable(service.pid()))
        .flatMap(pid -> ProcessHandle.of(pid).stream())
        .findFirst()
        .orElseThrow();
  }
}
