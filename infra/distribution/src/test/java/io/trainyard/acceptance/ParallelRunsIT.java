package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two runs that are submitted together train at the same time, one on each worker. */
@OwnCluster(OwnCluster.SHARED)
@Tag("long")
class ParallelRunsIT {
  private final TestCluster cluster = TestCluster.sharedCluster();

  @Test
  void bothWorkersTrainAtTheSameTime() {
    cluster.storeSyntheticDigits();
    List<String> runs = List.of(submit(), submit());

    await()
        .atMost(Duration.ofMinutes(3))
        .untilAsserted(() -> assertThat(training()).containsExactlyInAnyOrderElementsOf(runs));

    runs.forEach(cluster::cancel);
    await().untilAsserted(() -> assertThat(runs).extracting(this::state).containsOnly("CANCELLED"));
  }

  private String submit() {
    Map<String, Object> task = Map.of("dataset", "synthetic-digits", "epochs", 50);
    return TestCluster.json(cluster.post("/send_task/CNN", task)).path("runId").asText();
  }

  /** The runs that workers train according to one list of all workers. */
  private Set<String> training() {
    Set<String> runs = new HashSet<>();
    cluster
        .getJson("/api/v1/workers")
        .path("workers")
        .forEach(
            worker -> {
              if (worker.path("run").path("phase").asText().equals("TRAINING")) {
                runs.add(worker.path("run").path("runId").asText());
              }
            });
    return runs;
  }

  private String state(String run) {
    return cluster.getJson("/api/v1/runs/" + run).path("state").asText();
  }
}
