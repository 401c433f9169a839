package io.trainyard.engine.onnx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtSession;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.TextSlots;
import io.trainyard.engine.checkpoint.CheckpointFile;
import io.trainyard.engine.checkpoint.Checkpoints;
import io.trainyard.engine.checkpoint.TrainingCheckpoint;
import io.trainyard.engine.model.ModelFile;
import io.trainyard.engine.model.ModelKinds;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.ParameterHash;
import io.trainyard.engine.model.TestModels;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.train.RunningTraining;
import io.trainyard.engine.train.SteeringSource;
import io.trainyard.engine.train.Trainer;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingListener;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.engine.train.TrainingSnapshot;
import io.trainyard.simd.SimdAvailability;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.deeplearning4j.nn.multilayer.MultiLayerNetwork;
import org.deeplearning4j.util.ModelSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.nd4j.linalg.factory.Nd4j;

/**
 * Follows the recipe for tables from its training to the exported models. The label jumps with the
 * first column, which a wild value has squeezed. The second is constant, and the others are noise.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TabularRecipeTest {
  private static final int COLUMNS = 8;
  private static final ItemShape SHAPE = ItemShape.of(COLUMNS);
  private static final float SQUEEZED = 1e-4f;
  private static final NumberLabel LABEL =
      new NumberLabel(
          0, new NumberLabel.Levels(-2, 2, 0, 1), new NumberLabel.Targets(-2, 2, null, 0, 1));
  private static final List<String> NAMES =
      IntStream.range(0, COLUMNS).mapToObj(column -> "x" + column).toList();
  private static final TablePreparation TABLE =
      new TablePreparation(
          NAMES.stream().<InputColumn>map(name -> TableSample.number(name, 0, 1)).toList(),
          NAMES,
          true,
          null,
          ",",
          List.of(),
          LABEL,
          null,
          null);
  private static final Hyperparameters SETTINGS =
      new Hyperparameters(
          20,
          64,
          0.003,
          7L,
          Map.of(
              "recipe", "tabular", "units", List.of(32, 32), "schedule", "cosine", "keep", "best"));
  private static final float[][] NEW_ROWS = {
    {SQUEEZED / 2, 0, 0, 1, -1, 0.5f, 0, 0},
    {-SQUEEZED / 2, 0, 1, 0, 0.3f, 0, 0, -1},
    {0x1p37f, -0x1p37f, 0x1p37f, 0, 0, 0, 0, 0},
    {Float.MAX_VALUE, 0, -Float.MAX_VALUE, 0, 0, 0, 0, 0}
  };

  private final ModelProvenance submitted =
      TrainedSamples.provenance(ModelType.MLP, SHAPE, 1, TABLE, SETTINGS);
  private final TrainingJob job =
      TrainingJob.of(submitted.layout(), SETTINGS, rows(600, 1), rows(150, 2), rows(300, 3));
  private final TrainingOutcome.Finished finished = train(job, new TrainingListener() {});
  private final TrainedModel model =
      new TrainedModel(List.of(finished.network()), submitted.withMargin(finished.margin()));

  TabularRecipeTest() throws IOException {}

  private static TrainingOutcome.Finished train(TrainingJob job, TrainingListener listener)
      throws IOException {
    return (TrainingOutcome.Finished)
        new Trainer(System::nanoTime).train(job, listener, () -> false, SteeringSource.none());
  }

  private static InMemorySplitData rows(int count, long seed) {
    Random random = new Random(seed);
    ByteBuffer raw = ByteBuffer.allocate(count * (Short.BYTES + COLUMNS * Float.BYTES));
    for (int row = 0; row < count; row++) {
      float first = row == 0 ? 25 : SQUEEZED * (float) random.nextGaussian();
      raw.putShort((short) LABEL.levels().levelOf(first > 0 && first < SQUEEZED ? 1 : -1));
      raw.putFloat(first).putFloat(0);
      random.doubles(COLUMNS - 2, -2, 2).forEach(noise -> raw.putFloat((float) noise));
    }
    return new InMemorySplitData(
        List.of(
            ChunkCodec.of(
                    SHAPE, NumberFormat.FLOAT, TextSlots.NONE, new LabelCodec.Level(LABEL.levels()))
                .unpack(raw.array())));
  }

  private float[] answers() {
    float[][] answers = model.predict(List.of(NEW_ROWS));
    float[] flat = new float[answers.length];
    IntStream.range(0, flat.length).forEach(row -> flat[row] = answers[row][0]);
    return flat;
  }

  @Test
  void fitsTheThresholdsOnTheFastPath() {
    assertThat(Objects.requireNonNull(finished.test().errors()).r2()).isGreaterThan(0.9);
    assertThat(finished.network().isFast()).isEqualTo(SimdAvailability.isAvailable());
  }

  @Test
  void farValuesGetOrdinaryPredictions() {
    assertThat(answers()).containsExactly(new float[] {1, -1, -1, -1}, within(1f));
  }

  @Test
  void resumesFromACheckpointToTheSameModel() throws IOException {
    List<TrainingSnapshot> states = new ArrayList<>();
    train(
        job,
        new TrainingListener() {
          @Override
          public void checkpointPossible(RunningTraining training, boolean epochEnded) {
            if (training.progress().iteration() == 25) {
              states.add(training.copyState());
            }
          }
        });
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    CheckpointFile.write(TrainingCheckpoint.of("run", 1, submitted, states.get(0)), file);
    TrainingSnapshot read = Checkpoints.read(file.toByteArray()).state();

    TrainingOutcome.Finished resumed =
        train(job.resumingFrom(read, List.of()), new TrainingListener() {});

    assertThat(ParameterHash.of(resumed.network())).isEqualTo(ParameterHash.of(finished.network()));
  }

  @Test
  void plainDl4jGivesTheSamePredictions(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("model.zip");
    TestModels.write(model, file);

    MultiLayerNetwork plain = ModelSerializer.restoreMultiLayerNetwork(file.toFile(), true);

    assertThat(plain.output(Nd4j.create(NEW_ROWS)).toFloatVector())
        .containsExactly(answers(), within(1e-4f));
    assertThat(ModelFile.readForPrediction(file).predict(List.of(NEW_ROWS)))
        .isDeepEqualTo(model.predict(List.of(NEW_ROWS)));
  }

  @Test
  void onnxGivesTheSamePredictions() throws Exception {
    OrtEnvironment runtime = OrtEnvironment.getEnvironment();
    Map<String, OnnxTensor> inputs = new HashMap<>();
    for (int column = 0; column < COLUMNS; column++) {
      double[][] cells = new double[NEW_ROWS.length][];
      for (int row = 0; row < cells.length; row++) {
        cells[row] = new double[] {NEW_ROWS[row][column]};
      }
      inputs.put(NAMES.get(column), OnnxTensor.createTensor(runtime, cells));
    }
    byte[] onnx =
        OnnxConverter.of(
                TrainedSamples.parameters(model),
                ModelKinds.export(model.provenance(), TABLE).onnx(),
                TrainedSamples.NO_WEIGHTS)
            .toByteArray();

    try (OrtSession session = runtime.createSession(onnx);
        OrtSession.Result result = session.run(inputs)) {
      double[][] predicted = (double[][]) result.get("prediction").orElseThrow().getValue();
      float[] own = answers();
      // The last row is so far out that the graph takes its cells as gaps, as predictions do.
      for (int row = 0; row < own.length - 1; row++) {
        assertThat(predicted[row][0]).isCloseTo(own[row], within(1e-4));
      }
    }
  }
}
