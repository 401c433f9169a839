package io.trainyard.engine.onnx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.SplitData;
import io.trainyard.data.table.predict.PredictionRowPreparer;
import io.trainyard.engine.calibration.ModelCalibrator;
import io.trainyard.engine.export.SharedJvm;
import io.trainyard.engine.model.InvalidModelException;
import io.trainyard.engine.model.ModelFile;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.TestModels;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.train.LocalTrees;
import io.trainyard.engine.train.SteeringSource;
import io.trainyard.engine.train.Trainer;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingListener;
import io.trainyard.engine.train.TrainingOutcome;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A model with trees gives the same answers wherever it runs. */
class TreeExportTest {
  private static final String[] SHOPS = {"a", "b", "c", "d", "e", "f"};
  private static final TablePreparation TABLE =
      TableSample.of(
              0, List.of(TableSample.category("shop", SHOPS), TableSample.number("length", 3, 0.7)))
          .preparation();
  private static final Hyperparameters SETTINGS =
      new Hyperparameters(
          1, 16, 0.001, 7L, Map.of("trees", true, "folds", 2L, "units", List.of(8)));

  @TempDir Path folder;
  private TrainedModel model;

  private static float[] row(String shop, double length) {
    return new PredictionRowPreparer(TABLE)
        .encode(Map.of("shop", shop, "length", length))
        .numbers();
  }

  /** The classes alternate, so both columns tell something about them. */
  @BeforeEach
  void train() throws IOException {
    ItemShape shape = ItemShape.of(TABLE.itemSize());
    SplitData rows =
        CalibratedModel.split(
            shape,
            IntStream.range(0, 80)
                .mapToObj(i -> row(SHOPS[i % 7 == 0 ? i / 7 % 6 : i % 6], 2 * (i % 2 + i % 3)))
                .toList());
    ModelProvenance provenance =
        TrainedSamples.provenance(ModelType.MLP, shape, 2, TABLE, SETTINGS);
    TrainingJob job = TrainingJob.of(provenance.layout(), SETTINGS, rows, rows, rows);
    TrainingOutcome networks =
        new Trainer(System::nanoTime)
            .train(job, new TrainingListener() {}, () -> false, SteeringSource.none());
    TrainingOutcome.Finished all = LocalTrees.addTo((TrainingOutcome.Finished) networks, job);
    TrainedModel trained = new TrainedModel(all.networks(), provenance).withTrees(all.trees());
    model = ModelCalibrator.calibrate(trained, job, all.heldOut(), () -> {});
    TestModels.write(model, file());
  }

  private Path file() {
    return folder.resolve("model.zip");
  }

  /** Lengths on and exactly between those that were learned, and a shop that was not. */
  @Test
  void theFileTheServedModelAndTheGraphAgree() throws Exception {
    String[][] shops =
        IntStream.range(0, 49)
            .mapToObj(i -> new String[] {i % 7 == 6 ? "new" : SHOPS[i % 7]})
            .toArray(String[][]::new);
    double[][] lengths =
        IntStream.range(0, 49)
            .mapToObj(i -> new double[] {Math.floorDiv(i, 7)})
            .toArray(double[][]::new);
    List<float[]> rows =
        IntStream.range(0, 49).mapToObj(i -> row(shops[i][0], lengths[i][0])).toList();
    OrtEnvironment runtime = OrtEnvironment.getEnvironment();

    assertThat(ModelFile.readToServe(file()).predict(rows)).isDeepEqualTo(model.predict(rows));
    new CalibratedModel(ModelFile.readForPrediction(file()), ModelFile.readParameters(file()))
        .assertGraphAgrees(
            null,
            rows,
            Map.of(
                "shop", OnnxTensor.createTensor(runtime, shops),
                "length", OnnxTensor.createTensor(runtime, lengths)));
    assertThat(model.predict(List.of(row("b", 6)))[0][1]).isGreaterThan(0.9f);
  }

  @Test
  void theReadmeOfTheOnnxExportNamesTheTrees() throws IOException {
    Path export = folder.resolve("onnx.zip");
    try (OutputStream out = Files.newOutputStream(export)) {
      OnnxPackage.write(ModelFile.readParameters(file()), TABLE, TrainedSamples.NO_WEIGHTS, out);
    }
    ExampleRuns.unpack(export, folder);

    assertThat(Files.readString(folder.resolve("README.md"))).startsWith("# MLP model with trees");
  }

  @Test
  @Tag("long")
  void theProgramForPlainDl4jAgrees() throws Exception {
    ExampleRuns.unpack(file(), folder);
    String readme = Files.readString(folder.resolve("README.md"));
    int start = readme.indexOf("```java") + "```java".length();
    Files.writeString(
        folder.resolve("Classify.java"), readme.substring(start, readme.indexOf("```", start)));
    Files.writeString(folder.resolve("new.csv"), "shop,length\nd,3\n");

    String printed = ExampleRuns.java(folder, SharedJvm.THIRD_PARTY, "model.zip", "new.csv");

    ExampleRuns.assertAnswer(printed, model.predict(List.of(row("d", 3)))[0], model);
  }

  @Test
  void aFileWithDamagedTreesIsRefused() throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(file())) {
      Files.write(zip.getPath("trees-boosted-1.bin"), new byte[12]);
    }

    assertThatThrownBy(() -> ModelFile.check(file()))
        .isInstanceOf(InvalidModelException.class)
        .hasMessageContaining("trees-boosted-1.bin");
  }
}
