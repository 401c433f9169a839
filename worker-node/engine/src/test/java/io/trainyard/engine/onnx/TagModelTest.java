package io.trainyard.engine.onnx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtSession;
import io.trainyard.contract.dataset.InputColumn.NumberInput;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.TextSlots;
import io.trainyard.engine.assessment.Assessor;
import io.trainyard.engine.assessment.DataChanges;
import io.trainyard.engine.assessment.DatasetLabels;
import io.trainyard.engine.assessment.FinishedTraining;
import io.trainyard.engine.assessment.KnownLeaks;
import io.trainyard.engine.calibration.ModelCalibrator;
import io.trainyard.engine.diagnosis.Diagnosis;
import io.trainyard.engine.export.SharedJvm;
import io.trainyard.engine.model.KnownPredictions;
import io.trainyard.engine.model.ModelFile;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.TestModels;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.tags.MultiLabelTarget;
import io.trainyard.engine.train.SteeringSource;
import io.trainyard.engine.train.Trainer;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingListener;
import io.trainyard.engine.train.TrainingOutcome;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Follows tags from their training in folds to the exported programs. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TagModelTest {
  private static final ItemShape SHAPE = ItemShape.of(1);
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
          List.of("size", "tags"),
          true,
          "tags",
          ",",
          List.of(),
          null,
          new TagLabel("tags", "|"),
          null);
  private static final Hyperparameters SETTINGS =
      new Hyperparameters(
          6, 32, 0.01, 7L, Map.of("keep", "best", "folds", 2, "units", List.of(16)));
  private static final String OF_SIZE_1 = "Größe 0|Größe 2";

  private final ModelProvenance submitted =
      TrainedSamples.provenance(ModelType.MLP, SHAPE, 4, TABLE, SETTINGS);
  private final TrainingJob job =
      TrainingJob.of(submitted.layout(), SETTINGS, rows(600, 1), rows(100, 2), rows(300, 3));
  private final TrainingOutcome.Finished finished =
      (TrainingOutcome.Finished)
          new Trainer(System::nanoTime)
              .train(job, new TrainingListener() {}, () -> false, SteeringSource.none());
  private final TrainedModel model =
      ModelCalibrator.calibrate(
          new TrainedModel(finished.networks(), submitted), job, finished.heldOut(), () -> {});

  TagModelTest() throws IOException {}

  /** The tags: large, small, one of all rows, and one of a single row. */
  private static InMemorySplitData rows(int count, long seed) {
    Random random = new Random(seed);
    LabelCodec codec = new LabelCodec.Tags(4);
    ByteBuffer raw = ByteBuffer.allocate(count * (1 + Float.BYTES));
    for (int row = 0; row < count; row++) {
      double size = random.nextDouble(-2, 2);
      double felt = size + 0.3 * random.nextGaussian();
      codec.write(
          new double[] {felt > 0 ? 1 : 0, felt < -1 ? 1 : 0, 1, seed == 1 && row == 0 ? 1 : 0},
          raw);
      raw.putFloat((float) size);
    }
    return new InMemorySplitData(
        List.of(
            ChunkCodec.of(SHAPE, NumberFormat.FLOAT, TextSlots.NONE, codec).unpack(raw.array())));
  }

  private static String predict(TrainedModel model, float size) {
    float[] answer = model.predict(List.of(new float[] {size}))[0];
    return MultiLabelTarget.prediction(
            answer, model.provenance().labels(), model.provenance().calibration())
        .text();
  }

  @Test
  void theAssessmentHasTheFiguresOfEachTag() throws IOException {
    Assessment assessment =
        Assessor.assess(
                new FinishedTraining(
                    model,
                    job,
                    finished.heldOut(),
                    KnownPredictions.NONE,
                    new DatasetLabels(job, 0, KnownLeaks.NONE),
                    () -> {}),
                new Diagnosis(job, job.hyperparameters()),
                DataChanges.NONE)
            .orElseThrow()
            .assessment();

    Estimate estimate = Objects.requireNonNull(assessment.estimate());
    assertThat(estimate.score().metric()).isEqualTo(ScoreMetric.F1);
    assertThat(estimate.value()).isBetween(0.94, 0.99);
    assertThat(estimate.beatsBaseline()).isTrue();
    assertThat(assessment.classes())
        .extracting(ClassFigures::predicted)
        .endsWith(estimate.items(), 0L);
    ClassFigures large = assessment.classes().get(0);
    assertThat(large.sureness()).isCloseTo(large.precision(), within(0.03));
    assertThat(assessment.mistakes().items())
        .isNotEmpty()
        .allMatch(item -> !item.actual().equals(item.predicted()));
  }

  @Test
  void theStoredModelKeepsItsThresholds(@TempDir Path folder) throws IOException {
    TestModels.write(model, folder.resolve("model.zip"));
    TrainedModel stored = ModelFile.readForPrediction(folder.resolve("model.zip"));

    assertThat(stored.provenance().tags()).hasSize(4).isEqualTo(model.provenance().tags());
    assertThat(predict(stored, 1)).isEqualTo(OF_SIZE_1);
    assertThat(predict(stored, -2)).isEqualTo("Größe 1|Größe 2");
  }

  private void exportTo(Path folder) throws IOException {
    try (OutputStream out = Files.newOutputStream(folder.resolve("onnx.zip"))) {
      OnnxPackage.write(TrainedSamples.parameters(model), TABLE, TrainedSamples.NO_WEIGHTS, out);
    }
    ExampleRuns.unpack(folder.resolve("onnx.zip"), folder);
  }

  @Test
  void onnxGivesTheSameProbabilities(@TempDir Path folder) throws Exception {
    exportTo(folder);
    OrtEnvironment runtime = OrtEnvironment.getEnvironment();

    try (OrtSession session = runtime.createSession(folder.resolve("model.onnx").toString());
        OnnxTensor size = OnnxTensor.createTensor(runtime, new double[][] {{0.1}});
        OrtSession.Result answer = session.run(Map.of("size", size))) {
      assertThat(((float[][]) answer.get(1).getValue())[0])
          .containsExactly(model.predict(List.of(new float[] {0.1f}))[0], within(1e-4f));
    }
  }

  @Test
  @Tag("long")
  void theProgramsForOnnxPrintTheSameTags(@TempDir Path folder) throws Exception {
    exportTo(folder);

    assertPrinted(ExampleRuns.java(folder, ".*onnxruntime.*"));
    ExampleRuns.pythonAndNode(folder, List.of()).forEach(TagModelTest::assertPrinted);
  }

  @Test
  @Tag("long")
  void theProgramInTheModelFilePrintsTheSameTags(@TempDir Path folder) throws Exception {
    TestModels.write(model, folder.resolve("model.zip"));
    ExampleRuns.unpack(folder.resolve("model.zip"), folder);
    String readme = Files.readString(folder.resolve("README.md"));
    Files.writeString(
        folder.resolve("Classify.java"), readme.split("```java\n|```\n\n## Other", -1)[1]);
    Files.writeString(folder.resolve("new.csv"), "size\n1\n");

    assertPrinted(ExampleRuns.java(folder, SharedJvm.THIRD_PARTY, "model.zip", "new.csv"));
  }

  /** A console may lack the letters. */
  private static void assertPrinted(String line) {
    assertThat(line.strip()).matches(OF_SIZE_1.replace("|", "\\|").replace("öß", ".+"));
  }
}
