package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Trains each type of model on real MNIST with the default settings, and uses a trained model. */
@Tag("long")
class TrainIT {
  private static final Map<ModelType, JsonNode> TRAINED = new EnumMap<>(ModelType.class);

  private final TestCluster cluster = TestCluster.shared();

  @BeforeAll
  static void needsMnist() {
    assumeTrue(
        System.getenv("TRAINYARD_MNIST_DIR") != null,
        "skipped: set TRAINYARD_MNIST_DIR to a folder with the four MNIST files");
  }

  @ParameterizedTest
  @EnumSource
  void eachModelReachesItsDocumentedAccuracy(ModelType model) {
    JsonNode finished = trained(model);

    assertThat(finished.path("event").asText()).isEqualTo("finished");
    assertThat(finished.path("state").asText()).isEqualTo("SUCCEEDED");
    assertThat(finished.path("model").asText()).isEqualToIgnoringCase(model.name());
    assertThat(finished.path("epochs").asInt())
        .isEqualTo(Hyperparameters.defaultsOf(model).epochs());
    assertThat(finished.path("attempts").asInt()).isEqualTo(1);
    double tolerance =
        switch (model) {
          case MLP -> 1.35;
          case CNN -> 1.3;
          case LSTM -> 1.28;
        };
    assertThat(1 - finished.path("testAccuracy").asDouble())
        .isLessThan(tolerance * (1 - model.mnistAccuracy()));
    assertThat(finished.path("imagesPerSecond").asDouble()).isPositive();
    JsonNode confusion =
        cluster.awaitSuccess(finished.path("runId").asText()).at("/result/confusion");
    assertThat(
            confusion.valueStream().flatMap(JsonNode::valueStream).mapToInt(JsonNode::asInt).sum())
        .as("test items")
        .isEqualTo(10_000);
  }

  @Test
  void aTrainedModelCanBeLabelledDownloadedAndUsed(@TempDir Path folder) throws IOException {
    JsonNode finished = trained(ModelType.MLP);
    Path file = folder.resolve("model.zip");
    Path picture = DrawnDigits.one(folder);

    cluster.succeed("model", "label", finished.path("modelId").asText(), "production");
    cluster.succeed("model", "download", "production", "--output", file.toString());
    JsonNode prediction =
        cluster
            .succeed("predict", "production", picture.toString(), "--json")
            .json()
            .path("prediction");

    try (ZipFile zip = new ZipFile(file.toFile())) {
      assertThat(zip.stream().map(ZipEntry::getName))
          .contains("configuration.json", "coefficients.bin", "labels.txt", "README.md");
    }
    assertThat(prediction.path("stage").asText()).isEqualTo("FINAL");
    assertThat(prediction.path("runId")).isEqualTo(finished.path("runId"));
    assertThat(prediction.at("/classes/0/label").asText()).isEqualTo("1");
    assertThat(prediction.at("/picture/inverted").asBoolean()).isTrue();
    assertThat(cluster.trainyard("model", "rm", "production").err())
        .contains("labelled production");
    cluster.succeed("model", "unlabel", "production");
  }

  @Test
  void aDigitOnDimPaperIsRecognisedInAnySize(@TempDir Path folder) throws IOException {
    String run = trained(ModelType.CNN).path("runId").asText();
    for (int side : new int[] {28, 300}) {
      String picture = DrawnDigits.seven(folder, side).toString();

      assertThat(cluster.succeed("predict", run, picture).out())
          .contains(picture + "  7 ", "Picture: inverted; cut out and placed as in training");
      assertThat(cluster.succeed("predict", run, picture, "--invert", "no").out())
          .contains("Unlike the training data", "Try --invert yes.");
    }
  }

  private JsonNode trained(ModelType model) {
    String name = model.name().toLowerCase(Locale.ROOT);
    return TRAINED.computeIfAbsent(model, _ -> cluster.succeed("train", name, "--json").lastJson());
  }

  @Test
  void mnistIsStoredOnlyOnce() {
    cluster.post("/store_mnist_dataset_to_cassandra", Map.of());

    JsonNode repeated =
        TestCluster.json(cluster.post("/store_mnist_dataset_to_cassandra", Map.of()));

    assertThat(repeated.path("status").asText()).isEqualTo("present");
  }
}
