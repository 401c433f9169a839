package io.trainyard.engine.encoder;

import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtLoggingLevel;
import ai.onnxruntime.OrtSession;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import io.trainyard.engine.natives.LoadFailure;
import io.trainyard.engine.natives.VisualCppRuntime;
import java.io.IOException;
import java.nio.FloatBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Runs an ONNX graph with one input and one output on the calling thread. Thread-safe. */
final class EncoderSession implements AutoCloseable {
  private static final String INPUT = "input";

  private final OrtEnvironment runtime;
  private final OrtSession session;

  private EncoderSession(OrtEnvironment runtime, OrtSession session) {
    this.runtime = runtime;
    this.session = session;
  }

  /** Adds the input to a graph that will be opened here. */
  static String input(OnnxGraph graph, TensorType type, List<Integer> shape) {
    return graph.input(INPUT, type, shape);
  }

  /**
   * Loads the graph to which the weights were added.
   *
   * @param embeddings the name of its output tensor, of shape (items, size)
   */
  static EncoderSession open(GraphWeights weights, String embeddings, int size) throws IOException {
    return open(weights.graph(), weights.folder(), embeddings, size);
  }

  /**
   * @param folder the folder with the file of weights, or null if the graph contains them
   */
  static EncoderSession open(OnnxGraph graph, @Nullable Path folder, String embeddings, int size)
      throws IOException {
    graph.output("embeddings", embeddings, TensorType.FLOAT, List.of(size));
    byte[] model = graph.toModel("", Map.of()).toByteArray();
    OrtEnvironment runtime = runtime();
    try (OrtSession.SessionOptions options = new OrtSession.SessionOptions()) {
      runtime.setTelemetry(false);
      // Our threads take different items. With one thread, ONNX Runtime has no pool that spins.
      options.setIntraOpNumThreads(1);
      options.setInterOpNumThreads(1);
      // ONNX Runtime would keep a memory plan for each shape of the input.
      options.setMemoryPatternOptimization(false);
      if (folder != null) {
        options.addConfigEntry(
            "session.model_external_initializers_file_folder_path", folder.toString());
      }
      return new EncoderSession(runtime, runtime.createSession(model, options));
    } catch (OrtException e) {
      throw new IOException("The encoder cannot be loaded: " + e.getMessage(), e);
    }
  }

  static OrtEnvironment runtime() {
    try {
      VisualCppRuntime.load();
      return OrtEnvironment.getEnvironment(OrtLoggingLevel.ORT_LOGGING_LEVEL_ERROR);
    } catch (LinkageError e) {
      Path java = Path.of(System.getProperty("java.home"));
      throw new EncoderUnavailableException("ONNX Runtime", LoadFailure.ofOnnxRuntime(e, java), e);
    }
  }

  float[][] run(FloatBuffer floats, long... shape) {
    return run(() -> OnnxTensor.createTensor(runtime, floats, shape));
  }

  float[][] run(long[][] tokens) {
    return run(() -> OnnxTensor.createTensor(runtime, tokens));
  }

  private float[][] run(Input input) {
    try (OnnxTensor tensor = input.create();
        OrtSession.Result result = session.run(Map.of(INPUT, tensor))) {
      return (float[][]) result.get(0).getValue();
    } catch (OrtException e) {
      throw failure(e);
    }
  }

  private interface Input {
    OnnxTensor create() throws OrtException;
  }

  @Override
  public void close() {
    try {
      session.close();
    } catch (OrtException e) {
      throw failure(e);
    }
  }

  private static TrainyardException failure(OrtException e) {
    return new TrainyardException(ErrorCode.INTERNAL, "The encoder failed: " + e.getMessage(), e);
  }
}
