package io.trainyard.engine.onnx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.SeriesSource;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemContent;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.SplitData;
import io.trainyard.engine.calibration.ModelCalibrator;
import io.trainyard.engine.encoder.Embedder;
import io.trainyard.engine.export.SharedJvm;
import io.trainyard.engine.model.ModelFile;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.model.TestModels;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.recording.export.RecordingExport;
import io.trainyard.engine.train.TrainingJob;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Both models learn which of two channels swings faster, and answer alike wherever they run. */
class RecordingModelsTest {
  private static final SeriesPreparation SERIES =
      new SeriesPreparation(
          List.of(new Feature("pressure", 1e9, 2), new Feature("angle", 0, 0.5)),
          80,
          SeriesSource.of(SeriesSource.Form.FILES),
          null);
  private static final Map<ModelType, TrainedModel> MODELS = new EnumMap<>(ModelType.class);

  @TempDir Path folder;

  private static double[][] recording(int number, int steps) {
    Random random = new Random(31L * number * number);
    double[][] recording = new double[2][steps];
    for (int channel = 0; channel < 2; channel++) {
      double turns = (channel == number % 2 ? 9 : 4) + random.nextDouble();
      double phase = random.nextDouble(7);
      for (int step = 0; step < steps; step++) {
        double wave =
            Math.sin(phase + 2 * Math.PI * turns * step / steps) + 0.1 * random.nextGaussian();
        recording[channel][step] = SERIES.channels().get(channel).value((float) wave);
      }
    }
    return recording;
  }

  private static List<double[][]> recordings(int from, int count, int steps) {
    return IntStream.range(from, from + count).mapToObj(i -> recording(i, steps)).toList();
  }

  private static List<float[]> inputs(ModelProvenance model, List<double[][]> recordings)
      throws IOException {
    List<float[]> items = recordings.stream().map(SERIES::item).toList();
    if (model.embedding().isEmpty()) {
      return items;
    }
    try (Embedder embedder = model.embedding().get().open(TrainedSamples.NO_WEIGHTS)) {
      return List.of(embedder.embed(items.stream().map(ItemContent::of).toList()));
    }
  }

  private static TrainedModel model(ModelType type) throws IOException {
    if (!MODELS.containsKey(type)) {
      MODELS.put(type, train(type));
    }
    return MODELS.get(type);
  }

  private static TrainedModel train(ModelType type) throws IOException {
    Hyperparameters settings = new Hyperparameters(1, 16, 0.003, 1, Map.of("units", List.of(16)));
    ModelProvenance provenance =
        TrainedSamples.provenance(type, new ItemShape(SERIES.itemShape()), 2, SERIES, settings);
    NetworkLayout layout = provenance.layout();
    List<float[]> items = inputs(provenance, recordings(0, 40, 80));
    Network network = Network.initialise(layout, settings);
    Batch batch = network.newBatch(items.size());
    items.forEach(batch::add);
    Arrays.setAll(batch.labels(), i -> i % 2);
    network.initFromData(batch);
    for (int i = 0; i < 25; i++) {
      network.trainStep(batch);
    }
    SplitData others =
        CalibratedModel.split(layout.itemShape(), inputs(provenance, recordings(40, 20, 80)));
    TrainingJob job =
        TrainingJob.of(
            layout, settings, CalibratedModel.split(layout.itemShape(), items), others, others);
    return ModelCalibrator.calibrate(
        new TrainedModel(List.of(network), provenance), job, List.of(), () -> {});
  }

  private CalibratedModel stored(ModelType type) throws IOException {
    Path file = folder.resolve("model.zip");
    TestModels.write(model(type), file);
    return new CalibratedModel(ModelFile.readForPrediction(file), ModelFile.readParameters(file));
  }

  @ParameterizedTest
  @CsvSource({"MLP, 80", "MLP, 131", "LSTM, 80", "LSTM, 57"})
  void theModelAndItsGraphClassifyNewRecordingsOfAnyLength(ModelType type, int steps)
      throws Exception {
    CalibratedModel stored = stored(type);
    List<double[][]> recordings = recordings(100, 12, steps);
    List<float[]> inputs = inputs(stored.model().provenance(), recordings);

    float[][] answers = stored.model().predict(inputs);

    for (int i = 0; i < answers.length; i++) {
      assertThat(answers[i][i % 2]).as("recording %d", i).isGreaterThan(0.6f);
    }
    stored.assertGraphAgrees(null, inputs, graphInputs(recordings), 2e-3f);
  }

  @ParameterizedTest
  @EnumSource(names = {"MLP", "LSTM"})
  void marksNoiseAFlatLineAndAnotherUnit(ModelType type) throws Exception {
    CalibratedModel stored = stored(type);
    double[][] noise = recording(1, 80);
    noise[1] = new Random(1).doubles(80, -1, 1).toArray();
    double[][] flat = recording(2, 80);
    flat[1] = new double[80];
    double[][] degrees = recording(3, 80);
    degrees[1] = Arrays.stream(degrees[1]).map(Math::toDegrees).toArray();
    List<double[][]> recordings = new ArrayList<>(List.of(noise, flat, degrees));
    recordings.addAll(recordings(100, 20, 80));

    boolean[] marks =
        stored.assertGraphAgrees(
            null, inputs(stored.model().provenance(), recordings), graphInputs(recordings), 2e-3f);

    assertThat(marks).startsWith(true, true, true);
    assertThat(IntStream.range(3, marks.length).filter(i -> marks[i])).hasSizeLessThan(4);
  }

  @Test
  void theExportedProgramReadsALineForEachStep() throws Exception {
    try (OutputStream out = Files.newOutputStream(folder.resolve("onnx.zip"))) {
      OnnxPackage.write(stored(ModelType.MLP).parameters(), SERIES, TrainedSamples.NO_WEIGHTS, out);
    }
    ExampleRuns.unpack(folder.resolve("onnx.zip"), folder);

    assertProgramAnswers(ModelType.MLP, "onnxruntime", "steps.csv");
    assertThat(folder.resolve("README.md"))
        .content()
        .contains("items x 2 x steps", "pressure, angle")
        .doesNotContain("picture", "pillow");
  }

  @Test
  @Tag("long")
  void theProgramInTheFileOfAnLstmWorksWithPlainDl4j() throws Exception {
    TestModels.write(model(ModelType.LSTM), folder.resolve("model.zip"));
    ExampleRuns.unpack(folder.resolve("model.zip"), folder);
    String readme = Files.readString(folder.resolve("README.md"));
    int start = readme.indexOf("public class");
    Files.writeString(
        folder.resolve("Classify.java"), readme.substring(start, readme.indexOf("```", start)));

    assertProgramAnswers(ModelType.LSTM, SharedJvm.THIRD_PARTY, "model.zip", "steps.csv");
  }

  /** Stored models depend on these numbers. */
  @Test
  void theConvolutionsNeverChange() throws IOException {
    float[] embedding = inputs(model(ModelType.MLP).provenance(), recordings(1, 1, 80)).get(0);

    double[] sums = new double[4];
    for (int i = 0; i < embedding.length; i++) {
      sums[i / 64 % 4] += embedding[i] * (i % 7 - 3);
    }

    assertThat(sums).containsExactly(new double[] {0.39, -11.15, -36.9, -8.56}, within(0.1));
  }

  private void assertProgramAnswers(ModelType type, String libraries, String... arguments)
      throws Exception {
    double[][] recording = recording(7, 100);
    Files.write(
        folder.resolve("steps.csv"),
        IntStream.range(0, 100).mapToObj(i -> recording[0][i] + "," + recording[1][i]).toList());
    TrainedModel model = model(type);
    float[] expected = model.predict(inputs(model.provenance(), List.<double[][]>of(recording)))[0];

    ExampleRuns.assertAnswer(ExampleRuns.java(folder, libraries, arguments), expected, model, 2e-3);
  }

  private static Map<String, OnnxTensor> graphInputs(List<double[][]> recordings)
      throws OrtException {
    return Map.of(
        RecordingExport.NAME,
        OnnxTensor.createTensor(
            OrtEnvironment.getEnvironment(), recordings.toArray(double[][][]::new)));
  }
}
