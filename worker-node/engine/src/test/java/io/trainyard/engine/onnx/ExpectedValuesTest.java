package io.trainyard.engine.onnx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Caveat;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Sums;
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
import io.trainyard.engine.model.KnownPredictions;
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
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows claims, of which 70 % are zero, from the network and its trees to the export. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ExpectedValuesTest {
  private static final ItemShape SHAPE = ItemShape.of(1);
  private static final NumberLabel COST =
      new NumberLabel(
          0,
          new NumberLabel.Levels(0, 1e5, 0, 350),
          new NumberLabel.Targets(0, 20_000, 10.0, 3.6, 2));
  private static final TablePreparation TABLE =
      new TablePreparation(
          List.of(
              new InputColumn.NumberInput(
                  "power",
                  NumericColumnFormat.DECIMAL_POINT,
                  1,
                  0,
                  1,
                  List.of(),
                  "1",
                  List.of(),
                  null)),
          List.of("power", "cost"),
          true,
          "cost",
          ",",
          List.of(),
          COST,
          null,
          null);

  private record Trained(TrainedModel model, Sums sums) {
    PredictedNumber at(double power) {
      return model
          .provenance()
          .regressionTarget()
          .prediction(
              model.predict(List.of(new float[] {(float) power}))[0][0],
              model.provenance().rangeMargin());
    }
  }

  private final Trained expected;

  ExpectedValuesTest() throws IOException {
    expected = train(Sums.EXPECTED);
  }

  /** Its mean is 300 times the exponential of the power. */
  private static double cost(double power, Random random) {
    return random.nextDouble() < 0.7 ? 0 : 1000 * Math.exp(power) * random.nextExponential();
  }

  private static InMemorySplitData rows(int count, long seed) {
    return rows(count, seed, 0);
  }

  /** The loss is added to the first row. */
  private static InMemorySplitData rows(int count, long seed, double loss) {
    Random random = new Random(seed);
    ByteBuffer raw = ByteBuffer.allocate(count * (Double.BYTES + Float.BYTES));
    random
        .doubles(count, -1, 1)
        .forEach(power -> raw.putDouble(cost(power, random)).putFloat((float) power));
    raw.putDouble(0, raw.getDouble(0) + loss);
    return new InMemorySplitData(
        List.of(
            ChunkCodec.of(SHAPE, NumberFormat.FLOAT, TextSlots.NONE, new LabelCodec.Floats(1))
                .unpack(raw.array())));
  }

  private static Trained train(String answer) throws IOException {
    return train(answer, 0);
  }

  private static Trained train(String answer, double hugeLoss) throws IOException {
    Hyperparameters settings =
        new Hyperparameters(
            5,
            64,
            0.01,
            7L,
            Map.of("keep", "best", "units", List.of(8), "trees", true, "answer", answer));
    ModelProvenance submitted = TrainedSamples.provenance(ModelType.MLP, SHAPE, 1, TABLE, settings);
    TrainingJob job =
        TrainingJob.of(
            submitted.layout(), settings, rows(3000, 1, hugeLoss), rows(2000, 2), rows(2000, 3));
    TrainingOutcome.Finished finished =
        LocalTrees.addTo(
            (TrainingOutcome.Finished)
                new Trainer(System::nanoTime)
                    .train(job, new TrainingListener() {}, () -> false, SteeringSource.none()),
            job);
    TrainedModel model =
        ModelCalibrator.calibrate(
            new TrainedModel(finished.networks(), submitted).withTrees(finished.trees()),
            job,
            finished.heldOut(),
            () -> {});
    Assessment found =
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
    return new Trained(
        model.withAssessment(Json.bytes(found.withCaveat(Caveat.MIXED_PERIODS))),
        Objects.requireNonNull(Objects.requireNonNull(found.estimate()).sums()));
  }

  @ParameterizedTest
  @ValueSource(doubles = {-1, 0})
  void thePredictionsAddUpInEachHalfOfTheRows(double from) {
    double mean =
        IntStream.range(0, 100)
            .mapToDouble(i -> expected.at(from + (i + 0.5) / 100).value())
            .average()
            .orElseThrow();

    assertThat(mean / (300 * (Math.exp(from + 1) - Math.exp(from)))).isBetween(0.8, 1.2);
  }

  @Test
  void theVerdictSaysWhetherTheyAddUp() throws IOException {
    Sums typical = train(Sums.TYPICAL).sums();
    Estimate errors = Estimate.of("error", 450, 420, 490, 480, 4000, null, null);

    assertThat(typical.share()).isLessThan(0.2);
    assertThat(errors.withSums(typical).sentence())
        .contains("median", "typical values: they add up to");
    assertThat(expected.sums().share()).isCloseTo(1, within(Sums.TOLERANCE));
    assertThat(errors.withSums(expected.sums()).sentence()).contains("the mean", "can be added up");
    assertThat(errors.withSums(expected.sums()).beatsBaseline()).isTrue();
  }

  /** The other 7,000 rows cost about 2,470,000. */
  @Test
  void aHugeLossAmongTheTrainingRowsCountsAlthoughNoHeldOutRowHasOne() throws IOException {
    Sums sums = train(Sums.EXPECTED, 2_500_000).sums();

    assertThat(sums.share()).isCloseTo(0.5, within(0.05));
    assertThat(sums.addUp()).isFalse();
    assertThat(Objects.requireNonNull(sums.deviation()).cause()).isEqualTo(Sums.Deviation.OUTLIERS);
  }

  @Test
  void theRangeBeginsAtZeroAndHoldsNineInTen() {
    Random random = new Random(4);

    assertThat(expected.at(1).low()).isZero();
    assertThat(
            random
                .doubles(1000, -1, 1)
                .filter(power -> cost(power, random) <= expected.at(power).high())
                .count())
        .isBetween(870L, 930L);
  }

  @Test
  void theOnnxProgramOfTheStoredModelPrintsTheSameNumbers(@TempDir Path folder) throws Exception {
    TestModels.write(expected.model(), folder.resolve("model.zip"));
    try (OutputStream out = Files.newOutputStream(folder.resolve("onnx.zip"))) {
      OnnxPackage.write(
          ModelFile.readParameters(folder.resolve("model.zip")),
          TABLE,
          TrainedSamples.NO_WEIGHTS,
          out);
    }
    ExampleRuns.unpack(folder.resolve("onnx.zip"), folder);
    PredictedNumber own = expected.at(1);

    assertThat(folder.resolve("README.md"))
        .content()
        .contains("so they can be added up", "does not hold for later rows");
    ExampleRuns.unpack(folder.resolve("model.zip"), Files.createDirectory(folder.resolve("dl4j")));
    assertThat(folder.resolve("dl4j/README.md")).content().contains("does not hold for later rows");

    assertThat(
            Stream.of(ExampleRuns.java(folder, ".*onnxruntime.*").strip().split(" ", -1))
                .mapToDouble(Double::parseDouble)
                .toArray())
        .containsExactly(new double[] {own.value(), own.low(), own.high()}, within(0.1));
  }
}
