package io.trainyard.engine.encoder;

import io.trainyard.engine.encoder.EncoderArchitecture.ForSeries;
import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.util.List;

/**
 * The transformer of Chronos-2. Its state has the axes group, member of the group, time and width.
 * Tokens attend along the time and among the members, but never across groups.
 */
final class ChronosGraph {
  static final ForSeries CHRONOS_2 =
      new ForSeries((weights, tokens) -> new ChronosGraph(weights, tokens).add());

  private static final int HEAD = 64;
  private static final double SLOWEST_TURN = 10_000;
  private static final double EPSILON = 1e-6;

  /** Among the 21 quantiles. */
  private static final int MEDIAN = 10;

  /** Leaves a token no share in a softmax. */
  private static final double IGNORED = -1e9;

  private final SafetensorsFile weights;
  private final OnnxGraph graph;
  private final EncoderLayers layers;
  private final int width;
  private final String tokens;
  private final String shape;
  private final String cosines;
  private final String sines;

  /**
   * @param tokens the {@link ChronosTokens} of some groups
   */
  private ChronosGraph(SafetensorsFile weights, String tokens) {
    this.weights = weights;
    this.graph = weights.graph();
    this.layers = new EncoderLayers(weights);
    this.width = weights.shape("shared.weight").get(1);
    this.tokens = tokens;
    this.shape = layers.slice(layers.apply("Shape", tokens), 0, 0, 3);
    String angles = angles();
    this.cosines = layers.apply("Cos", angles);
    this.sines = layers.apply("Sin", angles);
  }

  /** Returns a row for each group: the medians for all patches of its first member. */
  private String add() {
    String hidden = layers.apply("Mul", flag(ChronosTokens.EMPTY), layers.number(IGNORED));
    String alongTime = layers.reshape(hidden, 0, 0, 1, 1, -1);
    String amongMembers = layers.reshape(layers.transpose(hidden, 0, 2, 1, 3), 0, 0, 1, 1, -1);
    String state = firstState();
    for (int i = 0; weights.has("encoder.block." + i + ".layer.0.layer_norm.weight"); i++) {
      String layer = "encoder.block." + i + ".layer.";
      state = layers.apply("Add", state, attention(layer + 0, state, true, alongTime));
      state = layers.apply("Add", state, attention(layer + 1, state, false, amongMembers));
      String wide = linear(layer + "2.mlp.wi", norm(layer + "2.layer_norm", state));
      state = layers.apply("Add", state, linear(layer + "2.mlp.wo", layers.apply("Relu", wide)));
    }
    String first = layers.reshape(layers.slice(inGroups(state, width), 1, 0, 1), -1, width);
    String quantiles = patchBlock("output", norm("encoder.final_layer_norm", first));
    String medians =
        layers.slice(
            quantiles, 1, MEDIAN * ChronosTokens.PATCH, (MEDIAN + 1) * ChronosTokens.PATCH);
    return layers.apply(
        "Reshape", medians, layers.concat(0, layers.slice(shape, 0, 0, 1), graph.integers(-1)));
  }

  private String firstState() {
    String patches = layers.slice(tokens, 3, 0, ChronosTokens.EMPTY);
    String separates = layers.reshape(flag(ChronosTokens.SEPARATOR), -1, 1);
    return layers.apply(
        "Where",
        layers.apply("Greater", separates, layers.number(0)),
        layers.slice(weights.tensor("shared.weight"), 0, 1, 2),
        patchBlock("input", layers.reshape(patches, -1, ChronosTokens.EMPTY)));
  }

  private String flag(int position) {
    return layers.slice(tokens, 3, position, position + 1);
  }

  private String patchBlock(String side, String rows) {
    String block = side + "_patch_embedding.";
    String hidden = layers.apply("Relu", layers.linear(block + "hidden_layer", rows));
    return layers.apply(
        "Add",
        layers.linear(block + "output_layer", hidden),
        layers.linear(block + "residual_layer", rows));
  }

  /** Unlike in other transformers, the scores are not scaled. */
  private String attention(String layer, String state, boolean inTime, String bias) {
    String rows = norm(layer + ".layer_norm", state);
    String part = layer + ".self_attention.";
    // The heads and the axis to attend along come before the last axis.
    long[] order = inTime ? new long[] {0, 1, 3, 2, 4} : new long[] {0, 2, 3, 1, 4};
    long[] back = inTime ? order : new long[] {0, 3, 1, 2, 4};
    String queries = inHeads(linear(part + "q", rows), order, inTime);
    String keys = layers.transpose(inHeads(linear(part + "k", rows), order, inTime), 0, 1, 2, 4, 3);
    String scores = layers.apply("Add", layers.apply("MatMul", queries, keys), bias);
    String values = inHeads(linear(part + "v", rows), order, false);
    String mixed = layers.apply("MatMul", layers.apply("Softmax", scores), values);
    return linear(part + "o", layers.reshape(layers.transpose(mixed, back), -1, width));
  }

  /** Positions are rotary: each number of a head's first half turns with one of its second. */
  private String inHeads(String rows, long[] order, boolean withPositions) {
    String heads = layers.transpose(inGroups(rows, width / HEAD, HEAD), order);
    if (!withPositions) {
      return heads;
    }
    String second = layers.apply("Neg", layers.slice(heads, 4, HEAD / 2, HEAD));
    String upright = layers.concat(4, second, layers.slice(heads, 4, 0, HEAD / 2));
    return layers.apply(
        "Add", layers.apply("Mul", heads, cosines), layers.apply("Mul", upright, sines));
  }

  /** For each time and each number of a head. */
  private String angles() {
    float[] speeds = new float[HEAD];
    for (int i = 0; i < HEAD; i++) {
      speeds[i] = (float) Math.pow(SLOWEST_TURN, -2.0 * (i % (HEAD / 2)) / HEAD);
    }
    String times =
        graph.add(
            "Cast",
            List.of(layers.reshape(layers.slice(shape, 0, 2, 3))),
            OnnxAttribute.of("to", TensorType.FLOAT.number()));
    String positions = layers.apply("Range", layers.number(0), times, layers.number(1));
    return layers.apply(
        "Mul", layers.reshape(positions, -1, 1), graph.floats(List.of(HEAD), speeds));
  }

  private String inGroups(String rows, long... last) {
    return layers.apply("Reshape", rows, layers.concat(0, shape, graph.integers(last)));
  }

  private String linear(String layer, String rows) {
    return graph.add(
        "Gemm", List.of(rows, weights.tensor(layer + ".weight")), OnnxAttribute.of("transB", 1));
  }

  /** By the root of the mean square, in the order of operations that ONNX Runtime fuses. */
  private String norm(String layer, String rows) {
    String squares = layers.apply("Pow", rows, layers.number(2));
    String mean = layers.apply("ReduceMean", squares, graph.integers(-1));
    String root = layers.apply("Sqrt", layers.apply("Add", mean, layers.number(EPSILON)));
    return layers.apply("Mul", layers.apply("Div", rows, root), weights.tensor(layer + ".weight"));
  }
}
