package io.trainyard.engine.encoder;

import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.simd.transformer.LoraLinear;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds the layers that encoders share to an ONNX graph. Layers are named as in the file of weights.
 * Hidden states have the shape (items * tokens, width).
 */
final class EncoderLayers {
  private final OnnxGraph graph;
  private final GraphWeights weights;

  EncoderLayers(GraphWeights weights) {
    this.graph = weights.graph();
    this.weights = weights;
  }

  /** Adds {@code input weightᵀ + bias}. A LoRA adapter is merged into the weight. */
  String linear(String layer, String input) {
    List<String> inputs = new ArrayList<>(withWeights(layer, input));
    String down = weights.adapter(layer + LoraAdapters.DOWN);
    String up = weights.adapter(layer + LoraAdapters.UP);
    if (down != null && up != null) {
      // The runtime computes this sum of constants once, when it loads the graph.
      String scaled = graph.apply("Mul", up, graph.scalar(LoraLinear.ADAPTER_SCALE));
      inputs.set(
          1,
          graph.add("Gemm", List.of(scaled, down, inputs.get(1)), OnnxAttribute.of("transA", 1)));
    }
    return graph.add("Gemm", inputs, OnnxAttribute.of("transB", 1));
  }

  String layerNorm(String layer, String input, float epsilon) {
    return graph.add(
        "LayerNormalization", withWeights(layer, input), OnnxAttribute.ofFloat("epsilon", epsilon));
  }

  /** Returns the operands of a layer: its input, its weight, and its bias if it has one. */
  List<String> withWeights(String layer, String input) {
    String weight = weights.tensor(layer + ".weight");
    return weights.has(layer + ".bias")
        ? List.of(input, weight, weights.tensor(layer + ".bias"))
        : List.of(input, weight);
  }

  /** Adds GELU, in the order of operations that ONNX Runtime fuses into one. */
  String gelu(String input) {
    String erf = graph.apply("Erf", graph.apply("Div", input, graph.scalar(Math.sqrt(2))));
    return graph.apply(
        "Mul",
        graph.apply("Mul", input, graph.apply("Add", erf, graph.scalar(1))),
        graph.scalar(0.5));
  }

  /**
   * The hidden states that give the queries, or the keys and values, of attention.
   *
   * @param shape a tensor that holds (items, tokens, heads, headSize)
   */
  record Tokens(String rows, String shape) {}

  /** Adds attention whose projections are named query, key and value, as in BERT. */
  String attention(
      String layer, int headCount, Tokens queryTokens, Tokens keyTokens, @Nullable String bias) {
    List<String> projections = List.of(layer + ".query", layer + ".key", layer + ".value");
    return attention(projections, headCount, queryTokens, keyTokens, bias);
  }

  /**
   * Adds {@code softmax(query keyᵀ / sqrt(headSize) + bias) value} for each head, and returns a row
   * for each query token.
   *
   * @param projections the names of the linear layers that give the query, the key and the value
   * @param bias a mask that is added to the scores (items, heads, queries, keys), or null
   */
  String attention(
      List<String> projections,
      int headCount,
      Tokens queryTokens,
      Tokens keyTokens,
      @Nullable String bias) {
    int width = weights.shape(projections.get(0) + ".bias").get(0);
    String query = graph.transpose(projectToHeads(projections.get(0), queryTokens), 0, 2, 1, 3);
    String key = graph.transpose(projectToHeads(projections.get(1), keyTokens), 0, 2, 3, 1);
    String value = graph.transpose(projectToHeads(projections.get(2), keyTokens), 0, 2, 1, 3);
    String scale = graph.scalar(Math.sqrt((double) headCount / width));
    String scores = graph.apply("Mul", graph.apply("MatMul", query, key), scale);
    String attentionWeights =
        graph.apply("Softmax", bias == null ? scores : graph.apply("Add", scores, bias));
    return graph.reshape(
        graph.transpose(graph.apply("MatMul", attentionWeights, value), 0, 2, 1, 3), -1, width);
  }

  /**
   * Self-attention within one item. It never holds all attention weights at once, which saves time
   * and memory with many tokens.
   */
  String fusedAttention(String layer, int headCount, String rows) {
    int width = weights.shape(layer + ".query.bias").get(0);
    List<String> projected =
        Stream.of(".query", ".key", ".value")
            .map(name -> graph.reshape(linear(layer + name, rows), 1, -1, width))
            .toList();
    return graph.reshape(
        graph.add(OnnxGraph.FUSED_ATTENTION, projected, OnnxAttribute.of("num_heads", headCount)),
        -1,
        width);
  }

  private String projectToHeads(String layer, Tokens tokens) {
    return graph.apply("Reshape", linear(layer, tokens.rows()), tokens.shape());
  }

  /** Scales each row to this Euclidean norm. A row of zeros stays zero. */
  String l2Normalize(String input, double norm) {
    return graph.apply("Mul", graph.apply("LpNormalization", input), graph.scalar(norm));
  }
}
