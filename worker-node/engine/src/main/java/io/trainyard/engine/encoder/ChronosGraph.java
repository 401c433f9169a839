package io.trainyard.engine.encoder;

import io.trainyard.engine.encoder.EncoderArchitecture.ForSeries;
import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.util.List;

/**
 * The transformer of Chronos-2 (Ansari et al., 2025). Its state has the axes group, member of the
 * group, time and width. Tokens attend along the time and among the members, but never across
 * groups.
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

  private final GraphWeights weights;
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
  private ChronosGraph(GraphWeights weights, String tokens) {
    this.weights = weights;
    this.graph = weights.graph();
    this.layers = new EncoderLayers(weights);
    this.width = weights.shape("shared.weight").get(1);
    this.tokens = tokens;
    this.shape = graph.slice(graph.apply("Shape", tokens), 0, 0, 3);
    String angles = angles();
    this.cosines = graph.apply("Cos", angles);
    this.sines = graph.apply("Sin", angles);
  }

  /** Returns a row for each group: the medians for all patches of its first member. */
  private String add() {
    String hidden = graph.apply("Mul", flag(ChronosTokens.EMPTY), graph.scalar(IGNORED));
    String alongTime = graph.reshape(hidden, 0, 0, 1, 1, -1);
    String amongMembers = graph.reshape(graph.transpose(hidden, 0, 2, 1, 3), 0, 0, 1, 1, -1);
    String state = firstState();
    for (int i = 0; weights.has("encoder.block." + i + ".layer.0.layer_norm.weight"); i++) {
      String layer = "encoder.block." + i + ".layer.";
      state = graph.apply("Add", state, attention(layer + 0, state, true, alongTime));
      state = graph.apply("Add", state, attention(layer + 1, state, false, amongMembers));
      String wide = linear(layer + "2.mlp.wi", norm(layer + "2.layer_norm", state));
      state = graph.apply("Add", state, linear(layer + "2.mlp.wo", graph.apply("Relu", wide)));
    }
    String first = graph.reshape(graph.slice(inGroups(state, width), 1, 0, 1), -1, width);
    String quantiles = patchBlock("output", norm("encoder.final_layer_norm", first));
    String medians =
        graph.slice(quantiles, 1, MEDIAN * ChronosTokens.PATCH, (MEDIAN + 1) * ChronosTokens.PATCH);
    return graph.apply(
        "Reshape", medians, graph.concat(0, graph.slice(shape, 0, 0, 1), graph.integers(-1)));
  }

  private String firstState() {
    String patches = graph.slice(tokens, 3, 0, ChronosTokens.EMPTY);
    String separates = graph.reshape(flag(ChronosTokens.SEPARATOR), -1, 1);
    return graph.apply(
        "Where",
        graph.apply("Greater", separates, graph.scalar(0)),
        graph.slice(weights.tensor("shared.weight"), 0, 1, 2),
        patchBlock("input", graph.reshape(patches, -1, ChronosTokens.EMPTY)));
  }

  private String flag(int position) {
    return graph.slice(tokens, 3, position, position + 1);
  }

  private String patchBlock(String side, String rows) {
    String block = side + "_patch_embedding.";
    String hidden = graph.apply("Relu", layers.linear(block + "hidden_layer", rows));
    return graph.apply(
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
    String keys = graph.transpose(inHeads(linear(part + "k", rows), order, inTime), 0, 1, 2, 4, 3);
    String scores = graph.apply("Add", graph.apply("MatMul", queries, keys), bias);
    String values = inHeads(linear(part + "v", rows), order, false);
    String mixed = graph.apply("MatMul", graph.apply("Softmax", scores), values);
    return linear(part + "o", graph.reshape(graph.transpose(mixed, back), -1, width));
  }

  /** Positions are rotary: each number of a head's first half turns with one of its second. */
  private String inHeads(String rows, long[] order, boolean withPositions) {
    String heads = graph.transpose(inGroups(rows, width / HEAD, HEAD), order);
    if (!withPositions) {
      return heads;
    }
    String second = graph.apply("Neg", graph.slice(heads, 4, HEAD / 2, HEAD));
    String upright = graph.concat(4, second, graph.slice(heads, 4, 0, HEAD / 2));
    return graph.apply(
        "Add", graph.apply("Mul", heads, cosines), graph.apply("Mul", upright, sines));
  }

  /** For each time and each number of a head. */
  private String angles() {
    float[] speeds = new float[HEAD];
    for (int i = 0; i < HEAD; i++) {
      speeds[i] = (float) Math.pow(SLOWEST_TURN, -2.0 * (i % (HEAD / 2)) / HEAD);
    }
    String times = graph.cast(graph.reshape(graph.slice(shape, 0, 2, 3)), TensorType.FLOAT);
    String positions = graph.apply("Range", graph.scalar(0), times, graph.scalar(1));
    return graph.apply("Mul", graph.reshape(positions, -1, 1), graph.floats(List.of(HEAD), speeds));
  }

  private String inGroups(String rows, long... last) {
    return graph.apply("Reshape", rows, graph.concat(0, shape, graph.integers(last)));
  }

  private String linear(String layer, String rows) {
    return graph.add(
        "Gemm", List.of(rows, weights.tensor(layer + ".weight")), OnnxAttribute.of("transB", 1));
  }

  /** By the root of the mean square, in the order of operations that ONNX Runtime fuses. */
  private String norm(String layer, String rows) {
    String squares = graph.apply("Pow", rows, graph.scalar(2));
    String mean = graph.apply("ReduceMean", squares, graph.integers(-1));
    String root = graph.apply("Sqrt", graph.apply("Add", mean, graph.scalar(EPSILON)));
    return graph.apply("Mul", graph.apply("Div", rows, root), weights.tensor(layer + ".weight"));
  }
}
