package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.faults.SmallDigitsDataset;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both modes train the same model. Its id is the hash of its file, so all bits are equal. */
@Tag("long")
@OwnCluster(OwnCluster.SHARED)
class SameModelsIT {
  private final TestCluster embedded = TestCluster.shared();
  private final TestCluster cluster = TestCluster.sharedCluster();

  @TempDir Path folder;

  @Test
  void ofATableWithTreesAndFolds() throws IOException {
    JsonNode run = trainInBoth(stored(TinyDataset.PRICES), "--epochs", "5");

    assertThat(run.at("/hyperparameters/folds").asInt()).isEqualTo(5);
    assertThat(
            cluster
                .get("/api/v1/models/" + run.at("/result/modelId").asText() + "/assessment")
                .body())
        .contains("\"boosted\"", "\"forest\"");
  }

  @Test
  void ofACnn() throws IOException {
    JsonNode run = trainInBoth(stored(TinyDataset.PICTURES), "cnn", "--epochs", "3");

    assertThat(run.path("model").asText()).isEqualTo("CNN");
  }

  @Test
  void ofARunForTwoWorkers() {
    embedded.storeSmallDigits();
    cluster.storeSmallDigits();

    JsonNode run =
        trainInBoth(
            SmallDigitsDataset.NAME, "mlp", "--epochs", "6", "--units", "128", "--workers", "2");

    assertThat(run.at("/result/workers").findValuesAsText("workers")).contains("2");
    assertThat(cluster.get("/logs/stream?run=" + run.required("runId").asText()).body())
        .contains("helps with this run");
  }

  private String stored(TinyDataset dataset) throws IOException {
    dataset.storeIn(embedded, Files.createDirectory(folder.resolve("embedded")));
    return dataset.storeIn(cluster, Files.createDirectory(folder.resolve("cluster")));
  }

  /** Returns the run of the cluster. */
  private JsonNode trainInBoth(String dataset, String... options) {
    JsonNode alone = train(embedded, dataset, options);
    JsonNode inCluster = train(cluster, dataset, options);

    for (String at :
        List.of("/datasetId", "/hyperparameters", "/result/modelId", "/result/estimate")) {
      assertThat(alone.requiredAt(at)).as(at).isEqualTo(inCluster.requiredAt(at));
    }
    return inCluster;
  }

  private static JsonNode train(TestCluster where, String dataset, String... options) {
    List<String> command = new ArrayList<>(List.of("train", "--json", "--dataset", dataset));
    command.addAll(List.of(options));
    JsonNode ended = where.succeed(command.toArray(String[]::new)).lastJson();
    return where.awaitSuccess(ended.required("runId").asText());
  }
}
