package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class StopCommandIT {
  private final TestCluster cluster = TestCluster.shared();

  @Test
  void aStoppedTrainingSucceedsWithAVerdict(@TempDir Path folder) throws IOException {
    String rows =
        IntStream.range(0, 3000)
            .mapToObj(i -> Math.sin(i) + "," + Math.cos(7 * i) + (Math.sin(i) > 0 ? ",a" : ",b"))
            .collect(Collectors.joining("\n", "x,y,label\n", "\n"));
    Path table = Files.writeString(folder.resolve("stopped.csv"), rows);
    cluster.succeed("dataset", "add", table.toString(), "--name", "stopped");
    String run =
        cluster
            .succeed(
                "train", "mlp", "--dataset", "stopped", "--epochs", "10000", "--detach", "--json")
            .lastJson()
            .path("runId")
            .asText();
    try {
      await()
          .atMost(Duration.ofMinutes(2))
          .until(
              () -> cluster.getJson("/api/v1/runs/" + run).at("/progress/iteration").asLong() > 0);

      String printed = cluster.succeed("stop", run).out();

      assertThat(printed)
          .startsWith("Run " + run + " stops early.")
          .contains("Expect")
          .doesNotContain("QUEUED");
      assertThat(cluster.getJson("/api/v1/runs/" + run).path("state").asText())
          .isEqualTo("SUCCEEDED");
    } finally {
      // After a failure, the run would keep the shared worker from the other tests.
      cluster.cancel(run);
    }
  }
}
