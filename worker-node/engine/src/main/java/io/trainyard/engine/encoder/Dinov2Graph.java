package io.trainyard.engine.encoder;

import io.trainyard.engine.encoder.EncoderArchitecture.ForPictures;
import io.trainyard.engine.encoder.EncoderLayers.Tokens;
import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import java.util.List;

/**
 * The vision transformer of DINOv2 (Oquab et al., 2023). Its embedding is the class token after the
 * last layer norm.
 */
final class Dinov2Graph {
  /** The side of the square of pixels that makes a token. */
  static final int PATCH = 14;

  static final int BLOCKS = 12;

  /** Those of the trunk, which fine-tuning leaves as they are. */
  static final int FROZEN_BLOCKS = 8;

  static final List<String> LINEAR_LAYERS =
      List.of(
          "attention.attention.query",
          "attention.attention.key",
          "attention.attention.value",
          "attention.output.dense",
          "mlp.fc1",
          "mlp.fc2");

  static final ForPictures SMALL =
      new ForPictures(
          PATCH,
          12,
          11.4,
          (weights, pictures, rows, columns) ->
              new Dinov2Graph(weights, rows, columns).add(pictures));

  static final int HEADS = 6;
  static final float EPSILON = 1e-6f;
  private static final String POSITIONS = "embeddings.position_embeddings";

  private final GraphWeights weights;
  private final OnnxGraph graph;
  private final EncoderLayers layers;
  private final int width;
  private final int rows;
  private final int columns;
  private final int tokens;

  /** For pictures whose sides are multiples of {@link #PATCH}. */
  Dinov2Graph(GraphWeights weights, int pixelRows, int pixelColumns) {
    this.weights = weights;
    this.graph = weights.graph();
    this.layers = new EncoderLayers(weights);
    this.width = weights.shape(POSITIONS).get(2);
    this.rows = pixelRows / PATCH;
    this.columns = pixelColumns / PATCH;
    this.tokens = 1 + rows * columns;
  }

  /** Takes normalised pictures, channels first. */
  String add(String pictures) {
    return layers.layerNorm("layernorm", blocks(pictures, BLOCKS), EPSILON);
  }

  String trunk(String pictures) {
    return blocks(pictures, FROZEN_BLOCKS);
  }

  private String blocks(String pictures, int end) {
    String state = graph.reshape(tokens(pictures), -1, width);
    for (int layer = 0; layer < end && hasLayer(layer); layer++) {
      state = block("encoder.layer." + layer, state, !hasLayer(layer + 1));
    }
    return state;
  }

  private boolean hasLayer(int layer) {
    return weights.has("encoder.layer." + layer + ".norm1.weight");
  }

  private String tokens(String pictures) {
    String patches =
        graph.add(
            "Conv",
            layers.withWeights("embeddings.patch_embeddings.projection", pictures),
            OnnxAttribute.of("strides", new long[] {PATCH, PATCH}));
    String inRows = graph.transpose(graph.reshape(patches, -1, width, tokens - 1), 0, 2, 1);
    // A row of zeros in front, to which the class token is added together with its position.
    String padded = graph.apply("Pad", inRows, graph.integers(0, 1, 0, 0, 0, 0));
    String first = graph.slice(weights.tensor(POSITIONS), 1, 0, 1);
    String classToken = graph.apply("Add", first, weights.tensor("embeddings.cls_token"));
    return graph.apply("Add", padded, graph.concat(1, classToken, patchPositions()));
  }

  /** The positions were learned for a larger square, and are interpolated as the publisher does. */
  private String patchPositions() {
    int learned = weights.shape(POSITIONS).get(1);
    long side = Math.round(Math.sqrt(learned - 1));
    String all = graph.slice(weights.tensor(POSITIONS), 1, 1, learned);
    String square = graph.reshape(graph.transpose(all, 0, 2, 1), 1, width, side, side);
    String resized =
        graph.add(
            "Resize",
            List.of(square, "", "", graph.integers(1, width, rows, columns)),
            OnnxAttribute.of("mode", "cubic"));
    return graph.transpose(graph.reshape(resized, 1, width, -1), 0, 2, 1);
  }

  /** Of the last block only the class token is needed, which saves most of its work. */
  private String block(String layer, String state, boolean last) {
    String normal = layers.layerNorm(layer + ".norm1", state, EPSILON);
    Tokens all = inHeads(normal, tokens);
    Tokens asking = last ? inHeads(classTokens(normal), 1) : all;
    String attended = layers.attention(layer + ".attention.attention", HEADS, asking, all, null);
    String mixed =
        addScaled(
            last ? classTokens(state) : state,
            layers.linear(layer + ".attention.output.dense", attended),
            layer + ".layer_scale1");
    String hidden =
        layers.linear(layer + ".mlp.fc1", layers.layerNorm(layer + ".norm2", mixed, EPSILON));
    return addScaled(
        mixed, layers.linear(layer + ".mlp.fc2", layers.gelu(hidden)), layer + ".layer_scale2");
  }

  private Tokens inHeads(String state, int count) {
    return new Tokens(state, graph.integers(-1, count, HEADS, width / HEADS));
  }

  private String classTokens(String state) {
    String items = graph.reshape(state, -1, (long) tokens * width);
    return graph.slice(items, 1, 0, width);
  }

  private String addScaled(String state, String change, String scale) {
    return graph.apply(
        "Add", state, graph.apply("Mul", change, weights.tensor(scale + ".lambda1")));
  }
}
