package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The way from a file to an answer through Kafka, Cassandra and Redis. */
@OwnCluster
class ClusterTrainingIT {
  private final TestCluster cluster = TestCluster.start("--workers", "1");

  @Test
  void aRunStreamsItsEpochsAndItsModelAnswers(@TempDir Path folder) throws IOException {
    String dataset = TinyDataset.TABLE.storeIn(cluster, folder);

    ShellCommand.Result trained =
        cluster.shell(
            "target/trainyard/bin/trainyard train mlp --epochs 3 --json --dataset " + dataset);
    assertThat(trained.exitCode()).as(trained.err()).isZero();
    String run = trained.lastJson().required("runId").asText();
    Map<String, Object> row = Map.of("row", Map.of("colour", "yellow", "weight", 70));
    JsonNode answer = TestCluster.json(cluster.post("/api/v1/models/" + run + "/predict", row));

    assertThat(trained.out().lines().map(ShellCommand::parseJson))
        .filteredOn(line -> line.path("type").asText().equals("epoch"))
        .extracting(line -> line.path("epoch").asInt())
        .containsExactly(1, 2, 3);
    assertThat(cluster.get("/logs/stream?run=" + run).body())
        .contains("event: metric", "event: result", "event: end");
    assertThat(answer.at("/classes/0/label").asText()).isEqualTo("lemon");
    assertThat(cluster.getJson("/health").has("mode")).as("not the embedded mode").isFalse();
  }
}
