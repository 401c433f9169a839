package io.trainyard.engine.encoder;

import io.trainyard.engine.encoder.EncoderArchitecture.ForSeries;
import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.util.List;

/**
 * The transformer of Chronos-2 (Ansari et al., 2025). Its hidden states have the shape (groups,
 * members, time, width); a group is a series with its covariates. Each block has attention along
 * time, attention among the members of a group, and an MLP. Groups never affect each other.
 */
final class ChronosGraph {
  static final ForSeries CHRONOS_2 =
      new ForSeries((weights, tokens) -> new ChronosGraph(weights, tokens).add());

  private static final int HEAD_SIZE = 64;
  private static final double ROPE_THETA = 10_000;
  private static final double EPSILON = 1e-6;

  /** The index of the median among the 21 predicted quantiles. */
  private static final int MEDIAN = 10;

  /** Adding this to an attention score gives a token the weight zero. */
  private static final double MASK_BIAS = -1e9;

  private final GraphWeights weights;
  private final OnnxGraph graph;
  private final EncoderLayers layers;
  private final int width;
  private final String tokens;
  private final String shape;
  private final String cosines;
  private final String sines;

  /**
   * @param tokens a tensor (groups, members, time, SIZE) of {@link ChronosTokens}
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
    String mask = graph.apply("Mul", flag(ChronosTokens.EMPTY), graph.scalar(MASK_BIAS));
    String timeMask = graph.reshape(mask, 0, 0, 1, 1, -1);
    String groupMask = graph.reshape(graph.transpose(mask, 0, 2, 1, 3), 0, 0, 1, 1, -1);
    String hiddenStates = embeddings();
    for (int i = 0; weights.has("encoder.block." + i + ".layer.0.layer_norm.weight"); i++) {
      String layer = "encoder.block." + i + ".layer.";
      hiddenStates =
          graph.apply("Add", hiddenStates, attention(layer + 0, hiddenStates, true, timeMask));
      hiddenStates =
          graph.apply("Add", hiddenStates, attention(layer + 1, hiddenStates, false, groupMask));
      String intermediate =
          linear(layer + "2.mlp.wi", rmsNorm(layer + "2.layer_norm", hiddenStates));
      hiddenStates =
          graph.apply(
              "Add", hiddenStates, linear(layer + "2.mlp.wo", graph.apply("Relu", intermediate)));
    }
    String first = graph.reshape(graph.slice(inGroups(hiddenStates, width), 1, 0, 1), -1, width);
    String quantiles = patchBlock("output", rmsNorm("encoder.final_layer_norm", first));
    String medians =
        graph.slice(quantiles, 1, MEDIAN * ChronosTokens.PATCH, (MEDIAN + 1) * ChronosTokens.PATCH);
    return graph.apply(
        "Reshape", medians, graph.concat(0, graph.slice(shape, 0, 0, 1), graph.integers(-1)));
  }

  private String embeddings() {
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

  /**
   * Adds self-attention along time or among members. Unlike elsewhere, the scores are not scaled.
   */
  private String attention(String layer, String hiddenStates, boolean inTime, String bias) {
    String rows = rmsNorm(layer + ".layer_norm", hiddenStates);
    String part = layer + ".self_attention.";
    // The shape becomes (groups, other axis, heads, attended axis, HEAD_SIZE).
    long[] order = inTime ? new long[] {0, 1, 3, 2, 4} : new long[] {0, 2, 3, 1, 4};
    long[] back = inTime ? order : new long[] {0, 3, 1, 2, 4};
    String queries = splitHeads(linear(part + "q", rows), order, inTime);
    String keys =
        graph.transpose(splitHeads(linear(part + "k", rows), order, inTime), 0, 1, 2, 4, 3);
    String scores = graph.apply("Add", graph.apply("MatMul", queries, keys), bias);
    String values = splitHeads(linear(part + "v", rows), order, false);
    String context = graph.apply("MatMul", graph.apply("Softmax", scores), values);
    return linear(part + "o", graph.reshape(graph.transpose(context, back), -1, width));
  }

  /**
   * Splits the width into heads, and can apply rotary position embeddings (RoPE). They rotate each
   * element of a head's first half together with one of its second half.
   */
  private String splitHeads(String rows, long[] order, boolean rotary) {
    String heads = graph.transpose(inGroups(rows, width / HEAD_SIZE, HEAD_SIZE), order);
    if (!rotary) {
      return heads;
    }
    String second = graph.apply("Neg", graph.slice(heads, 4, HEAD_SIZE / 2, HEAD_SIZE));
    String rotatedHalf = graph.concat(4, second, graph.slice(heads, 4, 0, HEAD_SIZE / 2));
    return graph.apply(
        "Add", graph.apply("Mul", heads, cosines), graph.apply("Mul", rotatedHalf, sines));
  }

  /** Returns the angles of RoPE, of shape (time, HEAD_SIZE). */
  private String angles() {
    float[] frequencies = new float[HEAD_SIZE];
    for (int i = 0; i < HEAD_SIZE; i++) {
      frequencies[i] = (float) Math.pow(ROPE_THETA, -2.0 * (i % (HEAD_SIZE / 2)) / HEAD_SIZE);
    }
    String times = graph.cast(graph.reshape(graph.slice(shape, 0, 2, 3)), TensorType.FLOAT);
    String positions = graph.apply("Range", graph.scalar(0), times, graph.scalar(1));
    return graph.apply(
        "Mul", graph.reshape(positions, -1, 1), graph.floats(List.of(HEAD_SIZE), frequencies));
  }

  private String inGroups(String rows, long... last) {
    return graph.apply("Reshape", rows, graph.concat(0, shape, graph.integers(last)));
  }

  private String linear(String layer, String rows) {
    return graph.add(
        "Gemm", List.of(rows, weights.tensor(layer + ".weight")), OnnxAttribute.of("transB", 1));
  }

  /** Adds RMSNorm, in the order of operations that ONNX Runtime fuses. */
  private String rmsNorm(String layer, String rows) {
    String squares = graph.apply("Pow", rows, graph.scalar(2));
    String mean = graph.apply("ReduceMean", squares, graph.integers(-1));
    String root = graph.apply("Sqrt", graph.apply("Add", mean, graph.scalar(EPSILON)));
    return graph.apply("Mul", graph.apply("Div", rows, root), weights.tensor(layer + ".weight"));
  }
}
