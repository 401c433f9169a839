package io.trainyard.engine.encoder;

import io.trainyard.engine.encoder.EncoderArchitecture.ForTexts;
import io.trainyard.engine.encoder.EncoderArchitecture.TokenGraph;
import io.trainyard.engine.encoder.EncoderLayers.Tokens;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.util.List;

/**
 * The BERT transformer of the MiniLM encoders (Wang et al., 2020), with post-norm blocks. It pools
 * by summing the tokens, which equals mean pooling once the embedding is normalized.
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

  /** The token id that pads the end of a text. */
  static final long PADDING = -1;

  static final int HEADS = 12;
  static final float EPSILON = 1e-12f;

  /** Subtracting this from an attention score gives a padding token the weight zero. */
  private static final double MASK_PENALTY = 1e9;

  static final String TOKEN_TYPE_EMBEDDINGS = "embeddings.token_type_embeddings.weight";
  static final String POSITION_EMBEDDINGS = "embeddings.position_embeddings.weight";
  static final String WORD_EMBEDDINGS = "embeddings.word_embeddings.weight";

  private final GraphWeights weights;
  private final OnnxGraph graph;
  private final EncoderLayers layers;
  private final int width;

  BertGraph(GraphWeights weights) {
    this.weights = weights;
    this.graph = weights.graph();
    this.layers = new EncoderLayers(weights);
    this.width = weights.shape(WORD_EMBEDDINGS).get(1);
  }

  /** Turns token ids (texts, tokens) into the sum of the last hidden states (texts, width). */
  String add(String ids) {
    String shape = graph.apply("Shape", ids);
    String mask =
        graph.cast(graph.apply("Greater", ids, graph.integers(PADDING)), TensorType.FLOAT);
    String penalty =
        graph.apply("Mul", graph.apply("Sub", mask, graph.scalar(1)), graph.scalar(MASK_PENALTY));
    String attentionBias = graph.reshape(penalty, 0, 1, 1, -1);
    String headShape = graph.concat(0, shape, graph.integers(HEADS, width / HEADS));
    String hiddenStates = embeddings(ids, shape);
    for (int layer = 0; weights.has("encoder.layer." + layer + ".output.dense.bias"); layer++) {
      hiddenStates =
          block("encoder.layer." + layer, new Tokens(hiddenStates, headShape), attentionBias);
    }
    String texts =
        graph.apply("Reshape", hiddenStates, graph.concat(0, shape, graph.integers(width)));
    // MatMul replaces ReduceSum, whose order of additions depends on the number of texts.
    return graph.reshape(graph.apply("MatMul", graph.reshape(mask, 0, 1, -1), texts), -1, width);
  }

  private String embeddings(String ids, String shape) {
    String words = graph.apply("Gather", weights.tensor(WORD_EMBEDDINGS), ids);
    String type = graph.slice(weights.tensor(TOKEN_TYPE_EMBEDDINGS), 0, 0, 1);
    String positions =
        graph.apply(
            "Slice",
            weights.tensor(POSITION_EMBEDDINGS),
            graph.integers(0),
            graph.slice(shape, 0, 1, 2));
    String sum = graph.apply("Add", graph.apply("Add", words, type), positions);
    return layers.layerNorm("embeddings.LayerNorm", graph.reshape(sum, -1, width), EPSILON);
  }

  private String block(String layer, Tokens tokens, String attentionBias) {
    String context =
        layers.attention(layer + ".attention.self", HEADS, tokens, tokens, attentionBias);
    String afterAttention = addAndNorm(layer + ".attention.output", context, tokens.rows());
    String intermediate = layers.gelu(layers.linear(layer + ".intermediate.dense", afterAttention));
    return addAndNorm(layer + ".output", intermediate, afterAttention);
  }

  private String addAndNorm(String layer, String input, String hiddenStates) {
    String sum = graph.apply("Add", layers.linear(layer + ".dense", input), hiddenStates);
    return layers.layerNorm(layer + ".LayerNorm", sum, EPSILON);
  }
}
