package io.trainyard.engine.extension.detection.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtSession;
import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.internal.label.ClassBox;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.extension.detection.BoxGrid;
import io.trainyard.engine.extension.detection.DetectionTarget;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.nio.FloatBuffer;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OnnxBoxDecoderTest {
  private static final BoxGrid GRID = new BoxGrid(3, 12, 18);

  /** The cases have no candidate, a few, and more than the limits of candidates and boxes. */
  @ParameterizedTest
  @CsvSource({"-9, 0, 0", "-2, 1, 499", "2, 500, 500"})
  void givesTheBoxesOfTheDecoderInJava(float meanLogit, int least, int most) throws OrtException {
    Random random = new Random(1);
    float[] logits = new float[GRID.outputSize()];
    for (int i = 0; i < logits.length; i++) {
      boolean ofClass = i < GRID.classes() * GRID.places();
      logits[i] =
          (float) (ofClass ? meanLogit + 1.5 * random.nextGaussian() : 0.3 * random.nextGaussian());
    }

    float[] exported = decodeInOnnx(logits);

    DetectionTarget target = new DetectionTarget(GRID);
    target.activate(logits, 0);
    List<ClassBox> expected =
        ClassBox.ofOutputs(target.prediction(logits, 0)).stream()
            .map(box -> box.with(box.bounds().mapped(BoundingBox.WHOLE, GRID.frame())))
            .toList();
    assertThat(expected).hasSizeBetween(least, most);
    assertThat(exported).containsExactly(ClassBox.toOutputs(expected), within(1e-3f));
  }

  private static float[] decodeInOnnx(float[] logits) throws OrtException {
    OnnxGraph graph = OnnxGraph.forEncoders();
    OnnxBoxDecoder.Boxes found =
        new OnnxBoxDecoder(graph, GRID, ItemShape.of(2 * GRID.rows(), 2 * GRID.columns(), 3))
            .decode(graph.input("logits", TensorType.FLOAT, List.of(logits.length)));
    String rows =
        graph.concat(
            1,
            graph.reshape(graph.cast(found.classes(), TensorType.FLOAT), -1, 1),
            graph.reshape(found.probabilities(), -1, 1),
            found.corners());
    graph.outputOfObjects("rows", rows, TensorType.FLOAT, List.of(ClassBox.OUTPUT_VALUES));
    OrtEnvironment runtime = OrtEnvironment.getEnvironment();
    try (OrtSession session = runtime.createSession(graph.toModel("test", Map.of()).toByteArray());
        OnnxTensor input = OnnxTensor.createTensor(runtime, new float[][] {logits});
        OrtSession.Result result = session.run(Map.of("logits", input))) {
      FloatBuffer values = ((OnnxTensor) result.get(0)).getFloatBuffer();
      float[] outputs = new float[values.remaining()];
      values.get(outputs);
      return outputs;
    }
  }
}
