package io.trainyard.engine.onnx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtSession;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitData;
import io.trainyard.data.item.TextSlots;
import io.trainyard.engine.calibration.ModelCalibrator;
import io.trainyard.engine.model.ModelFile;
import io.trainyard.engine.model.ModelKinds;
import io.trainyard.engine.model.ModelParameters;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.TestModels;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.train.TrainingJob;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Two networks with safeguards, written to a file and read again. */
record CalibratedModel(TrainedModel model, ModelParameters parameters) {

  /** The items get the classes 0 and 1 in turn, which the networks did not learn. */
  static CalibratedModel of(
      ModelType type, ItemShape shape, Preparation preparation, List<float[]> items, Path folder)
      throws IOException {
    List<TrainedModel> members =
        LongStream.of(1, 2)
            .mapToObj(seed ->
                TrainedSamples.train(
                    type, shape, 2, preparation, Hyperparameters.of(1, 16, 0.001, seed)))
            .toList();
    ModelProvenance provenance = members.get(0).provenance();
    TrainedModel both =
        new TrainedModel(members.stream().map(TrainedModel::network).toList(), provenance);
    int cut = items.size() * 3 / 4;
    SplitData rest = split(shape, items.subList(cut, items.size()));
    TrainingJob job =
        TrainingJob.of(
            provenance.layout(),
            provenance.hyperparameters(),
            split(shape, items.subList(0, cut)),
            rest,
            rest);
    List<HeldOutPrediction> heldOut =
        Collections.nCopies(
            8,
            HeldOutPrediction.of(Split.VALIDATION, 0, new double[] {0}, new float[] {0.7f, 0.3f}));
    Path file = folder.resolve("model.zip");
    TestModels.write(ModelCalibrator.calibrate(both, job, heldOut, () -> {}), file);
    return new CalibratedModel(ModelFile.readForPrediction(file), ModelFile.readParameters(file));
  }

  static SplitData split(ItemShape shape, List<float[]> items) {
    ByteBuffer raw = ByteBuffer.allocate(items.size() * (Short.BYTES + shape.size() * Float.BYTES));
    for (int i = 0; i < items.size(); i++) {
      raw.putShort((short) (i % 2));
      for (float number : items.get(i)) {
        raw.putFloat(number);
      }
    }
    return new InMemorySplitData(
        List.of(
            ChunkCodec.of(shape, NumberFormat.FLOAT, TextSlots.NONE, new LabelCodec.ClassIndex(2))
                .unpack(raw.array())));
  }

  boolean isUnfamiliar(float[] item) {
    return Objects.requireNonNull(model.familiarity())
        .check(item, model.provenance().kind().columns())
        .unfamiliar();
  }

  /** Asks the graph, compares it with the model, closes the inputs, and returns the marks. */
  boolean[] assertGraphAgrees(
      @Nullable Double threshold, List<float[]> items, Map<String, OnnxTensor> inputs)
      throws Exception {
    return assertGraphAgrees(threshold, items, inputs, 1e-4f);
  }

  /** The same for features that count steps, of which the rounding can decide a few. */
  boolean[] assertGraphAgrees(
      @Nullable Double threshold,
      List<float[]> items,
      Map<String, OnnxTensor> inputs,
      float tolerance)
      throws Exception {
    Preparation preparation = Objects.requireNonNull(model.provenance().preparation());
    byte[] file =
        OnnxConverter.of(
                parameters.withThreshold(threshold),
                ModelKinds.export(model.provenance(), preparation).onnx(),
                TrainedSamples.NO_WEIGHTS)
            .toByteArray();
    float[][] expected = model.predict(items);
    try (OrtSession session = OrtEnvironment.getEnvironment().createSession(file);
        OrtSession.Result result = session.run(inputs)) {
      String[] labels = (String[]) result.get(0).getValue();
      float[][] probabilities = (float[][]) result.get(1).getValue();
      boolean[] marks = (boolean[]) result.get("unfamiliar").orElseThrow().getValue();
      for (int i = 0; i < items.size(); i++) {
        assertThat(probabilities[i]).containsExactly(expected[i], within(tolerance));
        assertThat(labels[i])
            .isEqualTo(
                "Größe " + (expected[i][1] >= (threshold == null ? 0.5 : threshold) ? 1 : 0));
        assertThat(marks[i]).as("item %d", i).isEqualTo(isUnfamiliar(items.get(i)));
      }
      return marks;
    } finally {
      inputs.values().forEach(OnnxTensor::close);
    }
  }
}
