package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exports a run from a cluster, and imports it into the embedded mode. */
@OwnCluster(OwnCluster.SHARED)
@Tag("long")
class ExportIT {
  @TempDir Path folder;

  private final TestCluster target = TestCluster.shared();

  /** Where commands go: the source, and later the target. */
  private TestCluster cluster = TestCluster.sharedCluster();

  @Test
  void anImportedRunHasItsModelDatasetMetricsAndLogLines() throws IOException {
    succeeds("dataset", "add", pictures().toString(), "--name", "shades");
    String run =
        succeeds(
                "train",
                "mlp",
                "--dataset",
                "shades",
                "--epochs",
                "3",
                "--batch-size",
                "8",
                "--name",
                "first-shades",
                "--json")
            .lastJson()
            .path("runId")
            .asText();
    succeeds("tag", run, "+baseline");
    succeeds("note", run, "keep this");
    succeeds("model", "label", run, "exported");
    JsonNode exported = json("/api/v1/runs/" + run);
    // The stream ends after the last line of the log.
    assertThat(cluster.get("/logs/stream?run=" + run).body()).contains("event: end");
    String metrics = cluster.get("/api/v1/runs/" + run + "/metrics").body();
    String logs = cluster.get("/api/v1/runs/" + run + "/logs").body();
    Path file = folder.resolve("run.zip");

    succeeds("export", run, "--with-datasets", "-o", file.toString());
    String prices = folder.resolve("prices.zip").toString();
    String priced = exportRunWithANumber(prices);

    cluster = target;
    assertThat(cluster.trainyard("show", run).exitCode()).as("the run is unknown").isEqualTo(1);
    List<String> datasets = datasetIds();
    byte[] half = Arrays.copyOf(Files.readAllBytes(file), (int) Files.size(file) / 2);
    Path cut = Files.write(folder.resolve("cut.zip"), half);
    assertThat(cluster.trainyard("import", cut.toString()).err()).contains("cut off");
    assertThat(datasetIds())
        .containsExactlyInAnyOrderElementsOf(datasets)
        .doesNotContain(exported.required("datasetId").asText());
    JsonNode imported = succeeds("import", file.toString(), "--json").json();

    assertThat(imported.path("status").asText()).isEqualTo("imported");
    JsonNode copy = json("/api/v1/runs/" + run);
    // An export has no held-out answers.
    assertThat(((ObjectNode) exported.required("result")).remove("answersId")).isNotNull();
    for (String field :
        new String[] {
          "name",
          "state",
          "since",
          "submittedAt",
          "datasetId",
          "hyperparameters",
          "tags",
          "notes",
          "result"
        }) {
      assertThat(copy.path(field)).as(field).isEqualTo(exported.path(field));
    }
    assertThat(copy.at("/origin/runId").asText()).isEqualTo(run);
    assertThat(cluster.get("/api/v1/runs/" + run + "/logs").body()).isEqualTo(logs);
    // The rest of the answer contains positions in this cluster's topics.
    assertThat(metrics(cluster.get("/api/v1/runs/" + run + "/metrics").body()))
        .isEqualTo(metrics(metrics))
        .isNotEmpty();

    Path picture = folder.resolve("pictures/dark/1.png");
    JsonNode answer = succeeds("predict", "exported", picture.toString(), "--json").json();
    assertThat(answer.at("/prediction/classes/0/label").asText()).isEqualTo("dark");
    succeeds("model", "download", "exported", "-o", folder.resolve("model.zip").toString());
    assertThat(succeeds("import", file.toString()).out()).contains("was there already");
    String child =
        succeeds("continue", run, "--epochs", "1", "--json").lastJson().path("runId").asText();
    assertThat(succeeds("compare", run, child).out()).contains("first-shades");
    assertThat(succeeds("audit").exitCode()).isZero();

    succeeds("import", prices);
    assertThat(predictPrice()).isEqualTo(priced).contains("\"low\"");
  }

  /** Returns an answer of its model. */
  private String exportRunWithANumber(String file) throws IOException {
    String dataset =
        new TinyDataset("exported-prices", ExportIT::writePrices, TinyDataset.PRICES.options())
            .storeIn(cluster, folder);
    succeeds("train", "--dataset", dataset, "--epochs", "3", "--name", "exported-prices");
    succeeds("export", "exported-prices", "--with-datasets", "-o", file);
    return predictPrice();
  }

  /** With a row of its own, so that the target cannot have this dataset from another test. */
  private static Path writePrices(Path folder) throws IOException {
    Path table = TinyDataset.PRICES.content().write(folder);
    return Files.writeString(table, "91,185000\n", StandardOpenOption.APPEND);
  }

  private List<String> datasetIds() {
    return json("/api/v1/datasets")
        .required("datasets")
        .valueStream()
        .map(dataset -> dataset.required("id").asText())
        .toList();
  }

  private String predictPrice() {
    return TestCluster.json(
            cluster.post(
                "/api/v1/models/exported-prices/predict", Map.of("row", Map.of("area", 90))))
        .path("number")
        .toString();
  }

  private static JsonNode metrics(String body) {
    return ShellCommand.parseJson(body).path("metrics");
  }

  private JsonNode json(String path) {
    return cluster.getJson(path);
  }

  private ShellCommand.Result succeeds(String... arguments) {
    ShellCommand.Result result = cluster.trainyard(arguments);
    assertThat(result.exitCode())
        .as("%s: %s%s", String.join(" ", arguments), result.out(), result.err())
        .isZero();
    return result;
  }

  /** Draws 30 dark and 30 light pictures with some noise. */
  private Path pictures() throws IOException {
    Random random = new Random(3);
    for (String shade : new String[] {"dark", "light"}) {
      Path pictures = Files.createDirectories(folder.resolve("pictures").resolve(shade));
      for (int i = 1; i <= 30; i++) {
        BufferedImage picture = new BufferedImage(12, 12, BufferedImage.TYPE_BYTE_GRAY);
        for (int pixel = 0; pixel < 144; pixel++) {
          int level = random.nextInt(60) + (shade.equals("dark") ? 0 : 190);
          picture.getRaster().setSample(pixel % 12, pixel / 12, 0, level);
        }
        ImageIO.write(picture, "png", pictures.resolve(i + ".png").toFile());
      }
    }
    return folder.resolve("pictures");
  }
}
