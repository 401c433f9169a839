package io.trainyard.engine.encoder;

import io.trainyard.engine.encoder.EncoderArchitecture.ForTexts;
import io.trainyard.engine.encoder.EncoderArchitecture.TokenGraph;
import io.trainyard.engine.encoder.EncoderLayers.Tokens;
import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.util.List;

/** The transformer of the MiniLM encoders. Its embedding has the direction of the mean token. */
final class BertGraph {
  private static final TokenGraph GRAPH = (weights, ids) -> new BertGraph(weights).add(ids);
  static final ForTexts MINILM = new ForTexts(6, 256, GRAPH);
  static final ForTexts MULTILINGUAL_MINILM = new ForTexts(12, 128, GRAPH);

  /** Fills a row of tokens behind a text's end. */
  static final long PADDING = -1;

  private static final int HEADS = 12;
  private static final float EPSILON = 1e-12f;

  /** Leaves padding no share in a softmax. */
  private static final double IGNORED = 1e9;

  private static final String WORDS = "embeddings.word_embeddings.weight";

  private final SafetensorsFile weights;
  private final OnnxGraph graph;
  private final EncoderLayers layers;
  private final int width;

  BertGraph(SafetensorsFile weights) {
    this.weights = weights;
    this.graph = weights.graph();
    this.layers = new EncoderLayers(weights);
    this.width = weights.shape(WORDS).get(1);
  }

  /** Takes a row of token ids for each text, and gives the sum of its tokens' last states. */
  String add(String ids) {
    String shape = layers.apply("Shape", ids);
    String present =
        graph.add(
            "Cast",
            List.of(layers.apply("Greater", ids, graph.integers(PADDING))),
            OnnxAttribute.of("to", TensorType.FLOAT.number()));
    String penalty =
        layers.apply("Mul", layers.apply("Sub", present, layers.number(1)), layers.number(IGNORED));
    String bias = layers.reshape(penalty, 0, 1, 1, -1);
    String inHeads = layers.concat(0, shape, graph.integers(HEADS, width / HEADS));
    String state = firstState(ids, shape);
    for (int layer = 0; weights.has("encoder.layer." + layer + ".output.dense.bias"); layer++) {
      state = block("encoder.layer." + layer, new Tokens(state, inHeads), bias);
    }
    String texts = layers.apply("Reshape", state, layers.concat(0, shape, graph.integers(width)));
    // Not ReduceSum, whose order of additions depends on the number of texts.
    return layers.reshape(
        layers.apply("MatMul", layers.reshape(present, 0, 1, -1), texts), -1, width);
  }

  private String firstState(String ids, String shape) {
    String words = layers.apply("Gather", weights.tensor(WORDS), ids);
    String type = layers.slice(weights.tensor("embeddings.token_type_embeddings.weight"), 0, 0, 1);
    String positions =
        layers.apply(
            "Slice",
            weights.tensor("embeddings.position_embeddings.weight"),
            graph.integers(0),
            layers.slice(shape, 0, 1, 2));
    String sum = layers.apply("Add", layers.apply("Add", words, type), positions);
    return layers.layerNorm("embeddings.LayerNorm", layers.reshape(sum, -1, width), EPSILON);
  }

  private String block(String layer, Tokens tokens, String bias) {
    String attended = layers.attention(layer + ".attention.self", HEADS, tokens, tokens, bias);
    String mixed = output(layer + ".attention.output", attended, tokens.rows());
    String hidden = layers.gelu(layers.linear(layer + ".intermediate.dense", mixed));
    return output(layer + ".output", hidden, mixed);
  }

  private String output(String layer, String input, String state) {
    String sum = layers.apply("Add", layers.linear(layer + ".dense", input), state);
    return layers.layerNorm(layer + ".LayerNorm", sum, EPSILON);
  }
}
