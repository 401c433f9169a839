package io.trainyard.engine.encoder;

import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Adds the layers that encoders share to a graph. Layers are named as in the file of weights, and a
 * transformer's state has one row for each token of each item.
 */
final class EncoderLayers {
  private final OnnxGraph graph;
  private final SafetensorsFile weights;

  EncoderLayers(SafetensorsFile weights) {
    this.graph = weights.graph();
    this.weights = weights;
  }

  String apply(String operator, String... inputs) {
    return graph.add(operator, List.of(inputs));
  }

  String number(double value) {
    return graph.floats(List.of(), (float) value);
  }

  String reshape(String tensor, long... shape) {
    return apply("Reshape", tensor, graph.integers(shape));
  }

  String transpose(String tensor, long... axes) {
    return graph.add("Transpose", List.of(tensor), OnnxAttribute.of("perm", axes));
  }

  String slice(String tensor, int axis, int from, int to) {
    return apply("Slice", tensor, graph.integers(from), graph.integers(to), graph.integers(axis));
  }

  String concat(int axis, String... tensors) {
    return graph.add("Concat", List.of(tensors), OnnxAttribute.of("axis", axis));
  }

  String linear(String layer, String rows) {
    return graph.add("Gemm", withWeights(layer, rows), OnnxAttribute.of("transB", 1));
  }

  String layerNorm(String layer, String rows, float epsilon) {
    return graph.add(
        "LayerNormalization", withWeights(layer, rows), OnnxAttribute.ofFloat("epsilon", epsilon));
  }

  List<String> withWeights(String layer, String input) {
    String weight = weights.tensor(layer + ".weight");
    return weights.has(layer + ".bias")
        ? List.of(input, weight, weights.tensor(layer + ".bias"))
        : List.of(input, weight);
  }

  /** In the order of operations that ONNX Runtime fuses into one. */
  String gelu(String rows) {
    String erf = apply("Erf", apply("Div", rows, number(Math.sqrt(2))));
    return apply("Mul", apply("Mul", rows, apply("Add", erf, number(1))), number(0.5));
  }

  /**
   * Rows of tokens on one side of an attention layer.
   *
   * @param shape a tensor with the numbers of items, tokens, heads, and numbers in a head
   */
  record Tokens(String rows, String shape) {}

  /**
   * Returns a row for each of the asking tokens.
   *
   * @param bias added to the scores of each item's tokens
   */
  String attention(String layer, int heads, Tokens asking, Tokens all, @Nullable String bias) {
    List<String> projections = List.of(layer + ".query", layer + ".key", layer + ".value");
    return attention(projections, heads, asking, all, bias);
  }

  /** The same with the names of the layers that give the queries, keys and values. */
  String attention(
      List<String> projections, int heads, Tokens asking, Tokens all, @Nullable String bias) {
    int width = weights.shape(projections.get(0) + ".bias").get(0);
    String queries = transpose(inHeads(projections.get(0), asking), 0, 2, 1, 3);
    String keys = transpose(inHeads(projections.get(1), all), 0, 2, 3, 1);
    String values = transpose(inHeads(projections.get(2), all), 0, 2, 1, 3);
    String scale = number(Math.sqrt((double) heads / width));
    String scores = apply("Mul", apply("MatMul", queries, keys), scale);
    String shares = apply("Softmax", bias == null ? scores : apply("Add", scores, bias));
    return reshape(transpose(apply("MatMul", shares, values), 0, 2, 1, 3), -1, width);
  }

  private String inHeads(String layer, Tokens tokens) {
    return apply("Reshape", linear(layer, tokens.rows()), tokens.shape());
  }

  /** Gives each row this length; a row of zeros stays. */
  String withLength(String rows, double length) {
    return apply("Mul", apply("LpNormalization", rows), number(length));
  }
}
