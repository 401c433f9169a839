package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.WeightsFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code trainyard storage} in a home of its own, since it deletes what other tests fetch. */
@Tag("long")
@Tag("release")
class StorageIT {
  private static final long WEIGHTS =
      Encoder.MINILM.files().stream().mapToLong(WeightsFile::bytes).sum();

  @Test
  void anEncoderIsStoredOnceAndFreedOnlyIfNoRunUsesIt(@TempDir Path folder) throws IOException {
    // From the real hub, because a download must leave no copy.
    try (TestCluster cluster = TestCluster.embedded(Map.of(RealWeights.FOLDER_VARIABLE, ""))) {
      RealWeights.assume(cluster, Encoder.MINILM);
      String table = TinyDataset.TEXTS.content().write(folder).toString();
      cluster.succeed("train", table, "--label", "mood", "--name", "moods", "--epochs", "10");

      JsonNode bytes = cluster.succeed("storage", "--json").lastJson().required("bytes");
      assertThat(bytes.path("ENCODERS").asLong()).isEqualTo(WEIGHTS);
      assertThat(bytes.has("COPIES")).isFalse();
      assertThat(bytes.path("DATASETS").asLong()).isPositive();
      assertThat(bytes.path("MODELS").asLong()).isPositive();
      assertThat(free(cluster)).isZero();
      assertThat(cluster.succeed("predict", "moods", "--text=The trip was fantastic").out())
          .contains("happy");

      cluster.succeed("rm", "moods");
      JsonNode afterwards = cluster.succeed("storage", "--json").lastJson().required("bytes");
      assertThat(afterwards.path("DELETED").asLong()).isPositive();
      assertThat(afterwards.has("MODELS")).isFalse();
      assertThat(free(cluster)).isEqualTo(WEIGHTS);
      assertThat(
              cluster
                  .succeed("train", "--dataset", "reviews", "--epochs", "1", "--json")
                  .lastJson()
                  .toString())
          .contains("minilm");
    }
  }

  private static long free(TestCluster cluster) {
    return cluster
        .succeed("storage", "--free", "--json")
        .lastJson()
        .required("freedBytes")
        .asLong();
  }
}
