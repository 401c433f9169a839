package io.trainyard.engine.onnx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtSession;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.engine.model.ModelKinds;
import io.trainyard.engine.model.TrainedModel;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Stream;

/** What ONNX Runtime answers for a batch of items. */
@SuppressWarnings("ArrayRecordComponent")
record OnnxAnswers(String[] labels, float[][] probabilities) {
  private static final float TOLERANCE = 1e-4f;

  /** Converts a model and asks it. Closes the inputs. */
  static OnnxAnswers of(TrainedModel model, Preparation preparation, Map<String, OnnxTensor> inputs)
      throws OrtException, IOException {
    byte[] file =
        OnnxConverter.of(
                TrainedSamples.parameters(model),
                ModelKinds.export(model.provenance(), preparation).onnx(),
                TrainedSamples.NO_WEIGHTS)
            .toByteArray();
    try (OrtSession session = OrtEnvironment.getEnvironment().createSession(file);
        OrtSession.Result result = session.run(inputs)) {
      return new OnnxAnswers(
          (String[]) result.get(0).getValue(), (float[][]) result.get(1).getValue());
    } finally {
      inputs.values().forEach(OnnxTensor::close);
    }
  }

  /** Checks classes and probabilities, and that not all answers are the same. */
  void assertLike(float[][] expected, TrainedModel model) {
    assertThat(labels).hasSize(expected.length);
    for (int i = 0; i < expected.length; i++) {
      int best = 0;
      for (int c = 0; c < expected[i].length; c++) {
        best = expected[i][c] > expected[i][best] ? c : best;
        assertThat(probabilities[i][c]).isCloseTo(expected[i][c], within(TOLERANCE));
      }
      assertThat(labels[i]).isEqualTo(model.provenance().labels().get(best));
    }
    assertThat(Stream.of(labels).distinct()).hasSizeGreaterThan(1);
  }
}
