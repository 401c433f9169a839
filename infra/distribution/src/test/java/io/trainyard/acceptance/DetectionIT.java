package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.detection.ObjectBox;
import io.trainyard.contract.encoder.Encoder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A folder with boxes, from the files to the answers. */
@Tag("long")
class DetectionIT {
  private final TestCluster cluster = TestCluster.shared();
  @TempDir Path folder;
  private String dataset;

  @BeforeEach
  void storeDataset() throws IOException {
    RealWeights.assume(cluster, Encoder.DINOV2_SMALL);
    dataset = TinyDataset.BOXES.storeIn(cluster, folder);
  }

  @Test
  void aDetectorFindsTheObjectsOfANewPictureAlsoAfterAnImport() throws IOException {
    Path picture = folder.resolve("new.jpg");
    List<ObjectBox> drawn = DrawnCells.draw(picture, 1000);
    Path answers = folder.resolve("answers.csv");
    String export = folder.resolve("export.zip").toString();

    String trained = succeed("train", "--dataset", dataset, "--name", "cell-finder");
    succeed("export", "cell-finder", "--with-datasets", "-o", export);
    succeed("import", export);
    succeed("predict", "cell-finder", picture.toString(), "-o", answers.toString());

    assertThat(trained).contains("trains a detector", "mAP50", "Finds ", "The recall is");
    List<String> rows = Files.readAllLines(answers);
    assertThat(rows).hasSize(3).startsWith("file,prediction,probability,xmin,ymin,xmax,ymax");
    for (ObjectBox cell : drawn) {
      assertThat(rows.stream().map(row -> row.split(",", -1)))
          .anyMatch(row -> row[1].equals(cell.label()) && boundsOf(row).iou(cell.bounds()) > 0.6);
    }
  }

  private static BoundingBox boundsOf(String[] row) {
    double[] corners = Arrays.stream(row, 3, 7).mapToDouble(Double::parseDouble).toArray();
    return new BoundingBox(corners[0], corners[1], corners[2], corners[3]);
  }

  @Test
  void aPausedRunEndsWithTheSameModel() {
    String paused = submit(1000);
    await().until(() -> cluster.get(paused + "/metrics").body().contains("\"trainLoss\""));
    cluster.post(paused + "/pause", Map.of());
    await().until(() -> cluster.getJson(paused).path("state").asText().equals("PAUSED"));
    int epochs = cluster.getJson(paused).at("/progress/epoch").asInt() + 5;
    assertThat(cluster.post(paused + "/steer", Map.of("epochs", epochs)).statusCode())
        .isLessThan(300);
    cluster.post(paused + "/resume", Map.of());

    assertThat(testLoss(paused)).isEqualTo(testLoss(submit(epochs)));
  }

  /** A constant learning rate does not depend on the planned epochs. */
  private String submit(int epochs) {
    Map<String, Object> task = Map.of("dataset", dataset, "epochs", epochs, "schedule", "constant");
    return "/api/v1/runs/"
        + TestCluster.json(cluster.post("/send_task/mlp", task)).required("runId").asText();
  }

  private double testLoss(String run) {
    await().until(() -> cluster.getJson(run).has("endedAt"));
    return cluster.getJson(run).requiredAt("/result/testLoss").asDouble();
  }

  @ParameterizedTest
  @CsvSource({
    "cnn, only a detector learns boxes",
    "--fine-tune, does not work for object detection",
    "--encoder=resnet18, does not work for object detection",
    "--encoder=none, does not work for object detection",
    "--folds=3, does not work for object detection",
    "--mirror=true, does not work for object detection",
    "--layers=dense=8, a detector needs a map"
  })
  void refusesWhatADetectorCannotDo(String option, String reason) {
    assertThat(
            cluster.trainyard("train", option, "--dataset", dataset).err().replaceAll("\\s+", " "))
        .contains(reason);
  }

  private String succeed(String... arguments) {
    ShellCommand.Result result = cluster.trainyard(arguments);
    assertThat(result.exitCode()).as("%s%s", result.out(), result.err()).isZero();
    return result.out();
  }
}
