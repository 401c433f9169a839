package io.trainyard.tools.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.cli.text.Style;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.ModelType;
import io.trainyard.tools.bench.PeerBenchReport.ClusterTraining;
import io.trainyard.tools.bench.PeerBenchReport.Comparison;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeerBenchReportTest {
  private static final PeerBenchReport REPORT =
      new PeerBenchReport(
          new Machine(2, "Quick 9", "17.0.1"),
          new BenchReport.Cluster("1.0", 2, 2, 0),
          "mnist",
          false,
          "PyTorch 2.7.1",
          List.of(
              comparison(new ClusterTraining(1, 12_000, 0.9787), 16_000, 0.9781),
              comparison(new ClusterTraining(2, 18_000, 0.9786), 15_000, 0.9782)));

  private static Comparison comparison(ClusterTraining training, double speed, double accuracy) {
    return Comparison.of(ModelType.MLP, training, new PeerRun("2.7.1", 2, speed, accuracy), 12_000);
  }

  @Test
  void theNumberOfWorkersDoublesUntilAllTakePart() {
    assertThat(PeerBenchmark.workerCounts(1)).containsExactly(1);
    assertThat(PeerBenchmark.workerCounts(2)).containsExactly(1, 2);
    assertThat(PeerBenchmark.workerCounts(6)).containsExactly(1, 2, 4, 6);
  }

  @Test
  void jsonHasAnObjectForEachModelAndNumberOfWorkers() throws IOException {
    JsonNode models = Json.tree(Json.text(REPORT).getBytes(UTF_8)).get("models");

    assertThat(models).hasSize(2);
    assertThat(models.get(0).get("ratio").asDouble()).isEqualTo(0.75);
    JsonNode two = models.get(1);
    assertThat(two.get("model").asText()).isEqualTo("MLP");
    assertThat(two.get("workers").asInt()).isEqualTo(2);
    assertThat(two.get("imagesPerSecond").asDouble()).isEqualTo(18_000);
    assertThat(two.get("peerImagesPerSecond").asDouble()).isEqualTo(15_000);
    assertThat(two.get("ratio").asDouble()).isEqualTo(1.2);
    assertThat(two.get("accuracy").asDouble()).isEqualTo(0.9786);
    assertThat(two.get("peerAccuracy").asDouble()).isEqualTo(0.9782);
    assertThat(two.get("speedup").asDouble()).isEqualTo(1.5);
  }

  @Test
  void showsBothSpeedsAndTheirRatio() {
    assertThat(REPORT.lines(Style.PLAIN))
        .contains("Machine: 2 cores, Quick 9", "Dataset: mnist")
        .anyMatch(line -> line.contains("PYTORCH 2.7.1"))
        .anyMatch(
            line ->
                line.matches("mlp +2 +18,000 +1\\.50 +97\\.86 % +15,000 +2 +97\\.82 % +1\\.20"));
  }
}
