package io.trainyard.engine.onnx;

import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.network.NamedParameter;
import io.trainyard.engine.network.NetworkLayer;
import io.trainyard.simd.Activation;
import io.trainyard.simd.featuremap.BatchNormLayer;
import io.trainyard.simd.featuremap.BatchStatistics;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.util.List;
import java.util.stream.LongStream;
import onnx.Onnx.AttributeProto;
import org.nd4j.shade.protobuf.ByteString;
import org.nd4j.shade.protobuf.UnsafeByteOperations;

/**
 * Adds the layers of a network to an ONNX graph. Between layers, a sequence has the shape (batch,
 * channel, step), as in the description.
 */
final class OnnxLayers {
  private static final int LSTM_GATES = 4;

  private final OnnxGraph graph;
  private final ByteBuffer parameters;

  private OnnxLayers(OnnxGraph graph, ByteBuffer parameters) {
    this.graph = graph;
    this.parameters = parameters.slice();
  }

  /**
   * Returns the activated output of the last layer for a tensor of items in the network's input
   * shape. A detector's outputs stay logits, because its decoder activates them.
   */
  static String add(OnnxGraph graph, NetworkLayout layout, ByteBuffer parameters, String items) {
    if (parameters.remaining() != layout.parameterCount() * Float.BYTES) {
      throw new IllegalArgumentException("the network has other parameters than were given");
    }
    String logits = new OnnxLayers(graph, parameters).addAll(layout.description().layers(), items);
    return layout
        .target()
        .onnxActivation()
        .map(operator -> graph.apply(operator, logits))
        .orElse(logits);
  }

  private String addAll(List<NetworkLayer> layers, String input) {
    String tensor = input;
    for (NetworkLayer layer : layers) {
      tensor =
          layer.parameters().isEmpty()
              ? withoutParameters(layer, tensor)
              : withParameters(layer, tensor);
    }
    return tensor;
  }

  private String withParameters(NetworkLayer layer, String input) {
    LayerSpec spec = layer.spec();
    return switch (spec) {
      case LayerSpec.Dense _ -> {
        String rows = layer.input().isVector() ? input : graph.apply("Flatten", input);
        yield graph.add(
            "Gemm",
            List.of(rows, tensor(layer, "weight"), tensor(layer, "bias")),
            OnnxAttribute.of("transB", 1));
      }
      case LayerSpec.BatchNorm _ ->
          graph.add(
              "BatchNormalization",
              List.of(
                  input,
                  tensor(layer, "gamma"),
                  tensor(layer, "beta"),
                  tensor(layer, "mean"),
                  variances(layer)),
              OnnxAttribute.ofFloat("epsilon", BatchNormLayer.EPSILON));
      case LayerSpec.Scale _ ->
          graph.apply(
              "Add", graph.apply("Mul", input, tensor(layer, "weight")), tensor(layer, "bias"));
      default -> spec instanceof LayerSpec.Lstm ? lstm(layer, input) : convolution(layer, input);
    };
  }

  private String withoutParameters(NetworkLayer layer, String input) {
    LayerSpec spec = layer.spec();
    return switch (spec) {
      case LayerSpec.Residual _ ->
          graph.apply("Add", addAll(layer.body(), input), addAll(layer.shortcut(), input));
      case LayerSpec.Activation activation -> activated(activation, input);
      case LayerSpec.Pool pool ->
          graph.add(
              pool.max() ? "MaxPool" : "AveragePool",
              List.of(input),
              repeated("kernel_shape", pool.size(), 2),
              repeated("strides", pool.stride(), 2));
      case LayerSpec.GlobalPool pool ->
          graph.apply(
              "Flatten", graph.apply(pool.max() ? "GlobalMaxPool" : "GlobalAveragePool", input));
      case LayerSpec.Repeat repeat ->
          graph.columns(
              input,
              LongStream.range(0, layer.output().size()).map(i -> i / repeat.copies()).toArray());
      default -> spec instanceof LayerSpec.Flatten ? graph.apply("Flatten", input) : input;
    };
  }

  private String activated(LayerSpec.Activation activation, String input) {
    return switch (activation) {
      case RELU -> graph.apply("Relu", input);
      case TANH -> graph.apply("Tanh", input);
      case SIGMOID -> graph.apply("Sigmoid", input);
      case SELU -> graph.apply("Selu", input);
      case GELU ->
          graph.apply(
              "Mul",
              input,
              graph.apply(
                  "Sigmoid", graph.apply("Mul", input, graph.scalar(Activation.GELU_SLOPE))));
    };
  }

  private String convolution(NetworkLayer layer, String input) {
    LayerSpec.Conv convolution = layer.convolution().orElseThrow();
    int axes = layer.input().isPicture() ? 2 : 1;
    String weight =
        axes == 2 ? tensor(layer, "weight") : graph.transpose(tensor(layer, "weight"), 2, 1, 0);
    return graph.add(
        "Conv",
        layer.parameter("bias").isPresent()
            ? List.of(input, weight, tensor(layer, "bias"))
            : List.of(input, weight),
        repeated("strides", convolution.stride(), axes),
        repeated("pads", convolution.padding(), 2 * axes));
  }

  private String lstm(NetworkLayer layer, String input) {
    int units = layer.output().channels();
    int rows = LSTM_GATES * units;
    // ONNX adds a second row of biases, which DL4J does not have.
    ByteString zeros = ByteString.copyFrom(new byte[rows * Float.BYTES]);
    List<String> inputs =
        List.of(
            graph.transpose(input, 2, 0, 1),
            graph.floats(List.of(1, rows, layer.input().channels()), gates(layer, "weight")),
            graph.floats(List.of(1, rows, units), gates(layer, "recurrentWeight")),
            graph.floats(List.of(1, 2 * rows), gates(layer, "bias").concat(zeros)));
    AttributeProto size = OnnxAttribute.of("hidden_size", units);
    // All hidden states have the shape (step, direction, batch, unit). The 0 keeps the steps.
    return layer.output().isVector()
        ? graph.reshape(graph.addForSecondOutput("LSTM", inputs, size), -1, units)
        : graph.transpose(graph.reshape(graph.add("LSTM", inputs, size), 0, -1, units), 1, 2, 0);
  }

  /** Reverses the gates, which DL4J stores in the order candidate, forget, output, input. */
  private ByteString gates(NetworkLayer layer, String name) {
    ByteString stored = bytes(layer.parameter(name).orElseThrow());
    int gateSize = stored.size() / LSTM_GATES;
    ByteString gates = ByteString.EMPTY;
    for (int gate = 0; gate < LSTM_GATES; gate++) {
      gates = stored.substring(gate * gateSize, (gate + 1) * gateSize).concat(gates);
    }
    return gates;
  }

  private String variances(NetworkLayer layer) {
    NamedParameter stored = layer.parameter("log10Deviation").orElseThrow();
    FloatBuffer logarithms =
        bytes(stored).asReadOnlyByteBuffer().order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer();
    float[] variances = new float[logarithms.remaining()];
    for (int i = 0; i < variances.length; i++) {
      variances[i] = (float) BatchStatistics.variance(logarithms.get(i));
    }
    return graph.floats(stored.shape(), variances);
  }

  private String tensor(NetworkLayer layer, String name) {
    NamedParameter parameter = layer.parameter(name).orElseThrow();
    return graph.floats(parameter.shape(), bytes(parameter));
  }

  /**
   * Returns a view and not a copy, because one layer can have more weights than fit in the heap.
   */
  private ByteString bytes(NamedParameter parameter) {
    return UnsafeByteOperations.unsafeWrap(
        parameters.slice(
            (int) parameter.offset() * Float.BYTES, (int) parameter.size() * Float.BYTES));
  }

  private static AttributeProto repeated(String name, long value, int count) {
    return OnnxAttribute.of(name, LongStream.generate(() -> value).limit(count).toArray());
  }
}
