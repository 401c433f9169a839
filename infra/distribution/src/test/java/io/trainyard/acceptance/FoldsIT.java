package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.faults.SmallDigitsDataset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A run with folds on the two workers of a local cluster. {@code JobLossIT} kills them. */
@Tag("long")
@OwnCluster(OwnCluster.SHARED)
class FoldsIT {
  private final TestCluster cluster = TestCluster.sharedCluster();
  private final List<String> runs = new ArrayList<>();

  @BeforeEach
  void storeData() {
    cluster.storeSmallDigits();
  }

  @AfterEach
  void cancel() {
    runs.forEach(cluster::cancel);
  }

  @Test
  void aHelperJoinsAfterAPauseAndTheModelIsTheSame() {
    String run = submit(1000, "best");
    cluster.pause(run);
    cluster.succeed("resume", run);
    await()
        .until(() ->
            cluster.getJson("/api/v1/runs/" + run).at("/progress/workers/speeds").size() == 2);
    int epochs = cluster.pauseNearItsEnd(run);
    cluster.succeed("resume", run);
    JsonNode paused = cluster.awaitSuccess(run);

    JsonNode undisturbed = cluster.awaitSuccess(submit(epochs, "best"));

    assertThat(undisturbed.at("/result/testAccuracy").asDouble()).isGreaterThan(0.8);
    assertThat(paused.path("attempts")).hasSize(3);
    assertThat(paused.at("/attempts/1/resumedFrom").asLong()).isPositive();
    assertThat(paused.at("/result/modelId")).isEqualTo(undisturbed.at("/result/modelId"));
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
            SmallDigitsDataset.NAME,
            "epochs",
            epochs,
            "workers",
            2,
            "folds",
            5,
            "units",
            List.of(32),
            "keep",
            keep);
    String run = TestCluster.json(cluster.post("/send_task/MLP", task)).required("runId").asText();
    runs.add(run);
    return run;
  }
}
