package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.faults.SmallDigitsDataset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which workers help a run. {@code HelperLossIT} has runs that they share. */
@Tag("long")
@OwnCluster(OwnCluster.SHARED)
class HelperWorkersIT {

  private final TestCluster cluster = TestCluster.sharedCluster();
  private final List<String> runs = new ArrayList<>();

  @Test
  void aWorkerOfTheSameComputerDoesNotHelpUnasked() {
    cluster.storeSmallDigits();

    // Long enough that a worker of another computer would help.
    Map<String, Object> task =
        Map.of(
            "dataset",
            SmallDigitsDataset.NAME,
            "epochs",
            2,
            "filters",
            List.of(16, 16),
            "units",
            List.of(32));

    JsonNode ended = cluster.awaitSuccess(submit(task));

    assertThat(ended.path("result").has("workers")).as(ended.toString()).isFalse();
    // A helper says this before it has a share, which it may never get on busy cores.
    assertThat(cluster.get("/logs/stream?run=" + ended.required("runId").asText()).body())
        .contains("event: end")
        .doesNotContain("helps with this run");
  }

  @AfterEach
  void cancel() {
    runs.forEach(cluster::cancel);
  }

  private String submit(Map<String, Object> task) {
    String run = TestCluster.json(cluster.post("/send_task/CNN", task)).path("runId").asText();
    runs.add(run);
    return run;
  }
}
