package io.trainyard.engine.encoder;

import io.trainyard.engine.encoder.EncoderArchitecture.ForSounds;
import io.trainyard.engine.encoder.EncoderLayers.Tokens;
import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import java.util.ArrayList;
import java.util.List;

/**
 * The encoder of Whisper (Radford et al., 2022), on a clip of its own length instead of 30 s. Its
 * embedding concatenates the mean token after each layer, because the first layers tell noises
 * apart, and the last ones words.
 */
final class WhisperGraph {
  static final ForSounds TINY =
      new ForSounds(1.0, (weights, spectrogram) -> new WhisperGraph(weights).add(spectrogram));

  private static final int LAYERS = 4;
  private static final int WIDTH = 384;
  private static final int HEADS = 6;
  private static final float EPSILON = 1e-5f;
  private static final String ENCODER = "model.encoder.";
  private static final List<String> PROJECTIONS = List.of(".q_proj", ".k_proj", ".v_proj");

  private final GraphWeights weights;
  private final OnnxGraph graph;
  private final EncoderLayers layers;

  private WhisperGraph(GraphWeights weights) {
    this.weights = weights;
    this.graph = weights.graph();
    this.layers = new EncoderLayers(weights);
  }

  private String add(String spectrogram) {
    String tokens =
        graph.transpose(convolution("conv2", 2, convolution("conv1", 1, spectrogram)), 0, 2, 1);
    String shape = graph.apply("Shape", tokens);
    String headShape =
        graph.concat(0, graph.slice(shape, 0, 0, 2), graph.integers(HEADS, WIDTH / HEADS));
    String hiddenStates = graph.reshape(graph.apply("Add", tokens, positions(shape)), -1, WIDTH);
    String normalized = normalised(0, hiddenStates);
    List<String> means = new ArrayList<>();
    for (int layer = 0; layer < LAYERS; layer++) {
      hiddenStates =
          block(ENCODER + "layers." + layer, hiddenStates, new Tokens(normalized, headShape));
      normalized = normalised(layer + 1, hiddenStates);
      means.add(meanToken(graph.apply("Reshape", normalized, shape)));
    }
    return graph.concat(1, means);
  }

  private String convolution(String layer, long stride, String frames) {
    return layers.gelu(
        graph.add(
            "Conv",
            layers.withWeights(ENCODER + layer, frames),
            OnnxAttribute.of("strides", new long[] {stride}),
            OnnxAttribute.of("pads", new long[] {1, 1})));
  }

  private String positions(String shape) {
    String table = weights.tensor(ENCODER + "embed_positions.weight");
    return graph.apply("Slice", table, graph.integers(0), graph.slice(shape, 0, 1, 2));
  }

  /** Applies the layer normalization before a layer, or the final one after the last layer. */
  private String normalised(int layer, String hiddenStates) {
    String norm = layer == LAYERS ? "layer_norm" : "layers." + layer + ".self_attn_layer_norm";
    return layers.layerNorm(ENCODER + norm, hiddenStates, EPSILON);
  }

  private String block(String layer, String hiddenStates, Tokens normalized) {
    String attention = layer + ".self_attn";
    List<String> projections = PROJECTIONS.stream().map(name -> attention + name).toList();
    String context = layers.attention(projections, HEADS, normalized, normalized, null);
    String afterAttention =
        graph.apply("Add", hiddenStates, layers.linear(attention + ".out_proj", context));
    String hidden =
        layers.linear(
            layer + ".fc1", layers.layerNorm(layer + ".final_layer_norm", afterAttention, EPSILON));
    return graph.apply("Add", afterAttention, layers.linear(layer + ".fc2", layers.gelu(hidden)));
  }

  private String meanToken(String tokens) {
    String mean = graph.reshape(graph.apply("ReduceMean", tokens, graph.integers(1)), -1, WIDTH);
    return layers.l2Normalize(mean, Math.sqrt(WIDTH));
  }
}
