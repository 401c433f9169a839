package io.trainyard.engine.onnx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.dataset.InputColumn.NumberInput;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.score.NumberErrors;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.contract.score.Sums;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.TextSlots;
import io.trainyard.engine.calibration.ModelCalibrator;
import io.trainyard.engine.checkpoint.CheckpointFile;
import io.trainyard.engine.checkpoint.Checkpoints;
import io.trainyard.engine.checkpoint.TrainingCheckpoint;
import io.trainyard.engine.export.SharedJvm;
import io.trainyard.engine.model.ModelFile;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.ParameterHash;
import io.trainyard.engine.model.TestModels;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.targets.RegressionTarget;
import io.trainyard.engine.train.RunningTraining;
import io.trainyard.engine.train.SteeringSource;
import io.trainyard.engine.train.Trainer;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingListener;
import io.trainyard.engine.train.TrainingOutcome;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Follows a skewed price from its training to the exported programs. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NumberModelTest {
  private static final ItemShape SHAPE = ItemShape.of(1);
  private static final NumberLabel PRICE =
      new NumberLabel(
          22_000,
          new NumberLabel.Levels(100, 1e7, 22_000, 20_000),
          new NumberLabel.Targets(1000, 500_000, 0.0, 10, 1));
  private static final TablePreparation TABLE =
      new TablePreparation(
          List.of(
              new NumberInput(
                  "size",
                  NumericColumnFormat.DECIMAL_POINT,
                  1,
                  0,
                  1,
                  List.of(),
                  "1",
                  List.of(),
                  null)),
          List.of("size", "price"),
          true,
          "price",
          ",",
          List.of(),
          PRICE,
          null,
          null);
  private static final Hyperparameters SETTINGS =
      new Hyperparameters(6, 32, 0.003, 7L, Map.of("keep", "best", "classWeights", "balanced"));

  private final ModelProvenance submitted =
      TrainedSamples.provenance(ModelType.MLP, SHAPE, 1, TABLE, SETTINGS);
  private final TrainingJob job =
      TrainingJob.of(submitted.layout(), SETTINGS, rows(600, 1), rows(400, 2), rows(500, 3));
  private final ByteArrayOutputStream checkpoint = new ByteArrayOutputStream();
  private final TrainingOutcome.Finished finished;
  private final TrainedModel model;

  NumberModelTest() throws IOException {
    finished =
        train(
            job,
            new TrainingListener() {
              @Override
              public void checkpointPossible(RunningTraining training, boolean epochEnded) {
                if (epochEnded && training.progress().epochsDone() == 3) {
                  save(training);
                }
              }
            });
    model =
        ModelCalibrator.calibrate(
            new TrainedModel(List.of(finished.network()), submitted),
            job,
            finished.heldOut(),
            () -> {});
  }

  private void save(RunningTraining training) {
    try {
      CheckpointFile.write(
          TrainingCheckpoint.of("run", 1, submitted, training.copyState()), checkpoint);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static TrainingOutcome.Finished train(TrainingJob job, TrainingListener listener)
      throws IOException {
    return (TrainingOutcome.Finished)
        new Trainer(System::nanoTime).train(job, listener, () -> false, SteeringSource.none());
  }

  private static double price(double size, Random noise) {
    return Math.exp(10 + size + 0.1 * noise.nextGaussian());
  }

  private static InMemorySplitData rows(int count, long seed) {
    Random random = new Random(seed);
    ByteBuffer raw = ByteBuffer.allocate(count * (Short.BYTES + Float.BYTES));
    random
        .doubles(count, -2, 2)
        .forEach(size ->
            raw.putShort((short) PRICE.levels().levelOf(price(size, random)))
                .putFloat((float) size));
    return new InMemorySplitData(
        List.of(
            ChunkCodec.of(
                    SHAPE, NumberFormat.FLOAT, TextSlots.NONE, new LabelCodec.Level(PRICE.levels()))
                .unpack(raw.array())));
  }

  private static PredictedNumber predict(TrainedModel model, double size) {
    float answer = model.predict(List.of(new float[] {(float) size}))[0][0];
    return RegressionTarget.of(PRICE, Sums.TYPICAL)
        .prediction(answer, model.provenance().rangeMargin());
  }

  @Test
  void beatsTheMedianInTheUnitOfTheLabel() {
    NumberErrors errors = Objects.requireNonNull(finished.test().errors());

    assertThat(finished.test().score()).isEqualTo(ScoreMetric.ERROR.of(errors.error()));
    assertThat(errors.error()).isBetween(2000.0, errors.baselineError() / 5);
    assertThat(errors.r2()).isBetween(0.9, 1.0);
  }

  @Test
  void theRangeOfTheStoredModelHoldsNineInTen(@TempDir Path folder) throws IOException {
    TestModels.write(model, folder.resolve("model.zip"));
    TrainedModel stored = ModelFile.readForPrediction(folder.resolve("model.zip"));
    Random random = new Random(4);

    long inside =
        random
            .doubles(1000, -2, 2)
            .filter(size -> {
              double price = price(size, random);
              PredictedNumber range = predict(stored, size);
              return range.low() <= price && price <= range.high();
            })
            .count();

    assertThat(inside).isBetween(850L, 950L);
    assertThat(predict(stored, 1e12).high()).isFinite();
  }

  @Test
  void resumesFromACheckpointToTheSameModel() throws IOException {
    TrainingCheckpoint read = Checkpoints.read(checkpoint.toByteArray());
    read.checkFits("run", submitted);

    TrainingOutcome.Finished resumed =
        train(job.resumingFrom(read.state(), List.of()), new TrainingListener() {});

    assertThat(read.provenance().margin()).isLessThan(1);
    assertThat(resumed.best()).isPresent().isEqualTo(finished.best());
    assertThat(ParameterHash.of(resumed.network())).isEqualTo(ParameterHash.of(finished.network()));
  }

  private void exportTo(Path folder) throws IOException {
    try (OutputStream out = Files.newOutputStream(folder.resolve("onnx.zip"))) {
      OnnxPackage.write(TrainedSamples.parameters(model), TABLE, TrainedSamples.NO_WEIGHTS, out);
    }
    ExampleRuns.unpack(folder.resolve("onnx.zip"), folder);
  }

  @Test
  @Tag("long")
  void theProgramsInPythonAndNodePrintTheSameNumbers(@TempDir Path folder) throws Exception {
    exportTo(folder);

    ExampleRuns.pythonAndNode(folder, List.of()).forEach(this::assertPrinted);
  }

  @Test
  void theOnnxProgramPrintsTheSameNumbers(@TempDir Path folder) throws Exception {
    exportTo(folder);

    assertPrinted(ExampleRuns.java(folder, ".*onnxruntime.*"));
    assertThat(Files.readString(folder.resolve("README.md")))
        .contains("| output | `high` |")
        .doesNotContain("probabilit");
  }

  @Test
  @Tag("long")
  void theProgramInTheModelFilePrintsTheSameNumbers(@TempDir Path folder) throws Exception {
    TestModels.write(model, folder.resolve("model.zip"));
    ExampleRuns.unpack(folder.resolve("model.zip"), folder);

    String readme = Files.readString(folder.resolve("README.md"));
    Files.writeString(
        folder.resolve("Classify.java"), readme.split("```java\n|```\n\n## Other", -1)[1]);
    Files.writeString(folder.resolve("new.csv"), "size\n1\n");

    assertPrinted(ExampleRuns.java(folder, SharedJvm.THIRD_PARTY, "model.zip", "new.csv"));
    assertThat(readme)
        .contains("predicts a number, Größe 0. `labels.txt` has", "Math.exp(10.0 + 1.0 *")
        .doesNotContain("probab", "get(\"labels\")");
  }

  private void assertPrinted(String line) {
    PredictedNumber own = predict(model, 1);
    assertThat(Stream.of(line.strip().split(" ", -1)).mapToDouble(Double::parseDouble).toArray())
        .containsExactly(new double[] {own.value(), own.low(), own.high()}, within(1.0));
  }
}
