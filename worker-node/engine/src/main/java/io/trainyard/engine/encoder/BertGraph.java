package io.trainyard.engine.encoder;

import io.trainyard.engine.encoder.EncoderArchitecture.ForTexts;
import io.trainyard.engine.encoder.EncoderArchitecture.TokenGraph;
import io.trainyard.engine.encoder.EncoderLayers.Tokens;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.util.List;

/**
 * The transformer of the MiniLM encoders (Wang et al., 2020). Its embedding has the direction of
 * the mean token.
 */
final class BertGraph {
  private static final TokenGraph GRAPH = (weights, ids) -> new BertGraph(weights).add(ids);
  static final ForTexts MINILM = new ForTexts(6, 256, GRAPH);
  static final ForTexts MULTILINGUAL_MINILM = new ForTexts(12, 128, GRAPH);

  static final List<String> LINEAR_LAYERS =
      List.of(
          "attention.self.query",
          "attention.self.key",
          "attention.self.value",
          "attention.output.dense",
          "intermediate.dense",
          "output.dense");

  /** Fills a row of tokens behind a text's end. */
  static final long PADDING = -1;

  static final int HEADS = 12;
  static final float EPSILON = 1e-12f;

  /** Leaves padding no share in a softmax. */
  private static final double IGNORED = 1e9;

  static final String TYPES = "embeddings.token_type_embeddings.weight";
  static final String POSITIONS = "embeddings.position_embeddings.weight";
  static final String WORDS = "embeddings.word_embeddings.weight";

  private final GraphWeights weights;
  private final OnnxGraph graph;
  private final EncoderLayers layers;
  private final int width;

  BertGraph(GraphWeights weights) {
    this.weights = weights;
    this.graph = weights.graph();
    this.layers = new EncoderLayers(weights);
    this.width = weights.shape(WORDS).get(1);
  }

  /** Takes a row of token ids for each text, and gives the sum of its tokens' last states. */
  String add(String ids) {
    String shape = graph.apply("Shape", ids);
    String present =
        graph.cast(graph.apply("Greater", ids, graph.integers(PADDING)), TensorType.FLOAT);
    String penalty =
        graph.apply("Mul", graph.apply("Sub", present, graph.scalar(1)), graph.scalar(IGNORED));
    String bias = graph.reshape(penalty, 0, 1, 1, -1);
    String inHeads = graph.concat(0, shape, graph.integers(HEADS, width / HEADS));
    String state = firstState(ids, shape);
    for (int layer = 0; weights.has("encoder.layer." + layer + ".output.dense.bias"); layer++) {
      state = block("encoder.layer." + layer, new Tokens(state, inHeads), bias);
    }
    String texts = graph.apply("Reshape", state, graph.concat(0, shape, graph.integers(width)));
    // Not ReduceSum, whose order of additions depends on the number of texts.
    return graph.reshape(graph.apply("MatMul", graph.reshape(present, 0, 1, -1), texts), -1, width);
  }

  private String firstState(String ids, String shape) {
    String words = graph.apply("Gather", weights.tensor(WORDS), ids);
    String type = graph.slice(weights.tensor(TYPES), 0, 0, 1);
    String positions =
        graph.apply(
            "Slice", weights.tensor(POSITIONS), graph.integers(0), graph.slice(shape, 0, 1, 2));
    String sum = graph.apply("Add", graph.apply("Add", words, type), positions);
    return layers.layerNorm("embeddings.LayerNorm", graph.reshape(sum, -1, width), EPSILON);
  }

  private String block(String layer, Tokens tokens, String bias) {
    String attended = layers.attention(layer + ".attention.self", HEADS, tokens, tokens, bias);
    String mixed = output(layer + ".attention.output", attended, tokens.rows());
    String hidden = layers.gelu(layers.linear(layer + ".intermediate.dense", mixed));
    return output(layer + ".output", hidden, mixed);
  }

  private String output(String layer, String input, String state) {
    String sum = graph.apply("Add", layers.linear(layer + ".dense", input), state);
    return layers.layerNorm(layer + ".LayerNorm", sum, EPSILON);
  }
}
