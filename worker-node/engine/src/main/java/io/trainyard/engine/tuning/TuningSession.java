package io.trainyard.engine.tuning;

import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtSession;
import ai.onnxruntime.TensorInfo;
import io.trainyard.engine.encoder.EncoderSession;
import io.trainyard.engine.encoder.SplitEncoder;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.graph.Parameter;
import io.trainyard.engine.graph.TensorType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Runs a {@link TuningGraph} on the calling thread. Several may call it, with the same parameters.
 */
final class TuningSession implements AutoCloseable {
  private final TuningGraph graph;
  private final OrtSession forward;
  private final OrtSession backward;

  /** Direct, so that the runtime reads it without a copy. */
  private final FloatBuffer parameters;

  /** A row for each item. */
  @SuppressWarnings("ArrayRecordComponent")
  record Answers(float[][] features, float[][] outputs) {}

  TuningSession(SplitEncoder encoder, List<Integer> units, WeightsSource weights)
      throws IOException {
    graph = TuningGraph.of(encoder, units, weights);
    int size = Parameter.sizeOf(TuningGraph.parameters(encoder, units));
    parameters =
        ByteBuffer.allocateDirect(size * Float.BYTES)
            .order(ByteOrder.nativeOrder())
            .asFloatBuffer();
    Path folder = weights.path(encoder.encoder().files().get(0)).toRealPath().getParent();
    List<String> outputs = new ArrayList<>(List.of(graph.features(), graph.outputs()));
    outputs.addAll(graph.passes().saved());
    forward = EncoderSession.load(graph.passes().part(Map.of(), outputs).toByteArray(), folder);
    try {
      backward =
          EncoderSession.load(
              graph.passes().part(savedTypes(), List.of(graph.gradient())).toByteArray(), folder);
    } catch (IOException | RuntimeException e) {
      close(forward);
      throw e;
    }
  }

  private Map<String, TensorType> savedTypes() {
    Map<String, TensorType> types = new LinkedHashMap<>();
    try {
      forward
          .getOutputInfo()
          .forEach(
              (name, output) ->
                  types.put(name, TensorType.valueOf(((TensorInfo) output.getInfo()).type.name())));
    } catch (OrtException e) {
      throw EncoderSession.failure(e);
    }
    types.keySet().retainAll(graph.passes().saved());
    return types;
  }

  /** Returns whether they differ from the last ones. No pass may run meanwhile. */
  boolean setParameters(float[] values) {
    boolean changed = !parameters.equals(FloatBuffer.wrap(values));
    parameters.put(0, values);
    return changed;
  }

  Answers answer(float[][] trunk) {
    try (OrtSession.Result result = forward(trunk, Set.of(graph.features(), graph.outputs()))) {
      return new Answers(
          (float[][]) tensor(result, graph.features()).getValue(),
          (float[][]) tensor(result, graph.outputs()).getValue());
    } catch (OrtException e) {
      throw EncoderSession.failure(e);
    }
  }

  /** The loss turns the outputs into their gradient, in place. */
  float[] gradient(float[][] trunk, Consumer<float[][]> loss) {
    try (OrtSession.Result saved = forward(trunk, forward.getOutputNames())) {
      float[][] outputs = (float[][]) tensor(saved, graph.outputs()).getValue();
      loss.accept(outputs);
      return backward(saved, outputs);
    } catch (OrtException e) {
      throw EncoderSession.failure(e);
    }
  }

  private OrtSession.Result forward(float[][] trunk, Set<String> wanted) throws OrtException {
    OrtEnvironment runtime = OrtEnvironment.getEnvironment();
    try (OnnxTensor rows = OnnxTensor.createTensor(runtime, trunk);
        OnnxTensor values =
            OnnxTensor.createTensor(
                runtime, parameters.duplicate(), new long[] {parameters.capacity()})) {
      return forward.run(Map.of(TuningGraph.TRUNK, rows, TuningGraph.PARAMETERS, values), wanted);
    }
  }

  private float[] backward(OrtSession.Result saved, float[][] outputGradient) throws OrtException {
    try (OnnxTensor start =
        OnnxTensor.createTensor(OrtEnvironment.getEnvironment(), outputGradient)) {
      Map<String, OnnxTensor> inputs = new HashMap<>(Map.of(TuningGraph.OUTPUT_GRADIENT, start));
      graph.passes().saved().forEach(name -> inputs.put(name, tensor(saved, name)));
      try (OrtSession.Result result = backward.run(inputs)) {
        return (float[]) result.get(0).getValue();
      }
    }
  }

  private static OnnxTensor tensor(OrtSession.Result result, String name) {
    return (OnnxTensor) result.get(name).orElseThrow();
  }

  @Override
  public void close() {
    close(forward);
    close(backward);
  }

  private static void close(OrtSession session) {
    try {
      session.close();
    } catch (OrtException e) {
      throw EncoderSession.failure(e);
    }
  }
}
