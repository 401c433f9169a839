package io.trainyard.engine.encoder;

import io.trainyard.engine.encoder.EncoderArchitecture.ForPictures;
import io.trainyard.engine.encoder.EncoderLayers.Tokens;
import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The vision transformer (ViT) of DINOv2 (Oquab et al., 2023), with pre-norm blocks and LayerScale.
 * Its embedding is the class token after the last layer normalization.
 */
final class Dinov2Graph {
  /** The side of the square of pixels that makes a token. */
  static final int PATCH = 14;

  static final int BLOCKS = 12;

  /** The number of blocks in the trunk, which fine-tuning does not change. */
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

  /** As the number of tokens in a picture: all rows belong to one picture. */
  private static final int ONE_PICTURE = -1;

  private final GraphWeights weights;
  private final OnnxGraph graph;
  private final EncoderLayers layers;
  private final int width;
  private final int rows;
  private final int columns;
  private final int tokenCount;

  /** The sides of the pictures must be multiples of {@link #PATCH}. */
  Dinov2Graph(GraphWeights weights, int pixelRows, int pixelColumns) {
    this.weights = weights;
    this.graph = weights.graph();
    this.layers = new EncoderLayers(weights);
    this.width = weights.shape(POSITIONS).get(2);
    this.rows = pixelRows / PATCH;
    this.columns = pixelColumns / PATCH;
    this.tokenCount = 1 + rows * columns;
  }

  /**
   * Turns normalized pictures (batch, 3, height, width) into embeddings (batch, embedding size).
   */
  String add(String pictures) {
    return layers.layerNorm("layernorm", blocks(pictures, BLOCKS), EPSILON);
  }

  /**
   * Returns the hidden states after the frozen blocks, with a row for each token of each picture.
   */
  String trunk(String pictures) {
    return blocks(pictures, FROZEN_BLOCKS);
  }

  /**
   * Returns the hidden states of one picture after each of these blocks, with a row for the class
   * token and for each kept token.
   *
   * @param kept a boolean for each patch; the others take no part
   */
  List<String> hiddenStates(String picture, String kept, List<Integer> blocks) {
    String classToken = graph.cast(graph.integers(1), TensorType.BOOL);
    String states =
        graph.add(
            "Compress",
            List.of(
                graph.reshape(embeddings(picture), -1, width), graph.concat(0, classToken, kept)),
            OnnxAttribute.of("axis", 0));
    List<String> afterBlock = new ArrayList<>();
    for (int layer = 0; layer < Collections.max(blocks); layer++) {
      states =
          hasLayer(layer) ? block("encoder.layer." + layer, states, ONE_PICTURE, false) : states;
      afterBlock.add(states);
    }
    return blocks.stream().map(block -> afterBlock.get(block - 1)).toList();
  }

  private String blocks(String pictures, int end) {
    String hiddenStates = graph.reshape(embeddings(pictures), -1, width);
    for (int layer = 0; layer < end && hasLayer(layer); layer++) {
      hiddenStates =
          block("encoder.layer." + layer, hiddenStates, tokenCount, !hasLayer(layer + 1));
    }
    return hiddenStates;
  }

  private boolean hasLayer(int layer) {
    return weights.has("encoder.layer." + layer + ".norm1.weight");
  }

  private String embeddings(String pictures) {
    String patches =
        graph.add(
            "Conv",
            layers.withWeights("embeddings.patch_embeddings.projection", pictures),
            OnnxAttribute.of("strides", new long[] {PATCH, PATCH}));
    String inRows = graph.transpose(graph.reshape(patches, -1, width, tokenCount - 1), 0, 2, 1);
    // A row of zeros in front makes room for the class token, which is added with its position.
    String padded = graph.apply("Pad", inRows, graph.integers(0, 1, 0, 0, 0, 0));
    String first = graph.slice(weights.tensor(POSITIONS), 1, 0, 1);
    String classToken = graph.apply("Add", first, weights.tensor("embeddings.cls_token"));
    return graph.apply("Add", padded, graph.concat(1, classToken, patchPositions()));
  }

  /**
   * Interpolates the position embeddings, which were trained for a larger square, as the publisher
   * does.
   */
  private String patchPositions() {
    int positionCount = weights.shape(POSITIONS).get(1);
    long side = Math.round(Math.sqrt(positionCount - 1));
    String positions = graph.slice(weights.tensor(POSITIONS), 1, 1, positionCount);
    String square = graph.reshape(graph.transpose(positions, 0, 2, 1), 1, width, side, side);
    String resized =
        graph.add(
            "Resize",
            List.of(square, "", "", graph.integers(1, width, rows, columns)),
            OnnxAttribute.of("mode", "cubic"));
    return graph.transpose(graph.reshape(resized, 1, width, -1), 0, 2, 1);
  }

  /** The last block computes only the class token, which saves most of its work. */
  private String block(String layer, String hiddenStates, int tokens, boolean last) {
    String normalized = layers.layerNorm(layer + ".norm1", hiddenStates, EPSILON);
    String context = attention(layer + ".attention.attention", normalized, tokens, last);
    String afterAttention =
        addScaled(
            last ? classTokens(hiddenStates) : hiddenStates,
            layers.linear(layer + ".attention.output.dense", context),
            layer + ".layer_scale1");
    String hidden =
        layers.linear(
            layer + ".mlp.fc1", layers.layerNorm(layer + ".norm2", afterAttention, EPSILON));
    return addScaled(
        afterAttention,
        layers.linear(layer + ".mlp.fc2", layers.gelu(hidden)),
        layer + ".layer_scale2");
  }

  private String attention(String layer, String normalized, int tokens, boolean last) {
    if (tokens == ONE_PICTURE && !weights.areContained()) {
      return layers.fusedAttention(layer, HEADS, normalized);
    }
    Tokens allTokens = withHeadShape(normalized, tokens);
    Tokens queryTokens = last ? withHeadShape(classTokens(normalized), 1) : allTokens;
    return layers.attention(layer, HEADS, queryTokens, allTokens, null);
  }

  private Tokens withHeadShape(String hiddenStates, int count) {
    return new Tokens(
        hiddenStates, graph.integers(count == ONE_PICTURE ? 1 : -1, count, HEADS, width / HEADS));
  }

  private String classTokens(String hiddenStates) {
    String items = graph.reshape(hiddenStates, -1, (long) tokenCount * width);
    return graph.slice(items, 1, 0, width);
  }

  private String addScaled(String hiddenStates, String branch, String scale) {
    return graph.apply(
        "Add", hiddenStates, graph.apply("Mul", branch, weights.tensor(scale + ".lambda1")));
  }
}
