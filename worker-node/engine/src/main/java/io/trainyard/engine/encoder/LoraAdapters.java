package io.trainyard.engine.encoder;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.Parameter;
import io.trainyard.simd.transformer.LoraLinear;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * The parameters that fine-tuning trains in an encoder (LoRA; Hu et al., 2021). Each {@link
 * LoraLinear} has the factors down (RANK, inputSize) and up (RANK, outputSize). Stored models rely
 * on the layers, their order, the rank and the scale.
 */
public record LoraAdapters(Encoder encoder, FloatArray values) {

  public static final String DOWN = ".down";
  static final String UP = ".up";
  private static final String BLOCK = "encoder.layer.";
  private static final int RANK = LoraLinear.RANK;

  /** The hidden layer of a transformer block is this many times as wide as a token. */
  private static final int MLP_RATIO = 4;

  /** Returns the factors of all adapters, or nothing if the encoder cannot be fine-tuned. */
  public static List<Parameter> parametersOf(Encoder encoder) {
    return switch (encoder) {
      case DINOV2_SMALL ->
          ofBlocks(
              encoder, Dinov2Graph.FROZEN_BLOCKS, Dinov2Graph.BLOCKS, Dinov2Graph.LINEAR_LAYERS);
      case MINILM, MULTILINGUAL_MINILM ->
          ofBlocks(
              encoder,
              0,
              EncoderArchitecture.of(encoder, EncoderArchitecture.ForTexts.class).layers(),
              BertGraph.LINEAR_LAYERS);
      case RESNET18, CHRONOS_2, WHISPER_TINY -> List.of();
    };
  }

  /** Returns the number of parameters in each block that has adapters, in their order. */
  public static List<Integer> sizesOfBlocks(Encoder encoder) {
    Map<String, Integer> sizes = new LinkedHashMap<>();
    for (Parameter parameter : parametersOf(encoder)) {
      String name = parameter.name();
      sizes.merge(
          name.substring(0, name.indexOf('.', BLOCK.length())), parameter.size(), Integer::sum);
    }
    return List.copyOf(sizes.values());
  }

  /** The last two linear layers of a block are its MLP, so one of their sides is wider. */
  private static List<Parameter> ofBlocks(
      Encoder encoder, int first, int end, List<String> layers) {
    List<Parameter> parameters = new ArrayList<>();
    int width = encoder.embeddingSize();
    for (int block = first; block < end; block++) {
      for (int i = 0; i < layers.size(); i++) {
        String name = BLOCK + block + "." + layers.get(i);
        parameters.add(
            new Parameter(name + DOWN, RANK, i == layers.size() - 1 ? MLP_RATIO * width : width));
        parameters.add(
            new Parameter(name + UP, RANK, i == layers.size() - 2 ? MLP_RATIO * width : width));
      }
    }
    return parameters;
  }

  /**
   * Returns adapters that change nothing yet: each {@code down} is random, and each {@code up}
   * zero.
   */
  public static LoraAdapters initial(Encoder encoder, long seed) {
    List<Parameter> parameters = parametersOf(encoder);
    FloatBuffer values = FloatBuffer.allocate(Parameter.sizeOf(parameters));
    SplittableRandom random = new SplittableRandom(seed);
    for (Parameter parameter : parameters) {
      double bound = parameter.name().endsWith(DOWN) ? 1 / Math.sqrt(parameter.columns()) : 0;
      random.doubles(parameter.size(), -1, 1).forEach(value -> values.put((float) (bound * value)));
    }
    return new LoraAdapters(encoder, FloatArray.of(values.array()));
  }

  Map<String, String> addTo(OnnxGraph graph) {
    return Parameter.split(graph, graph.row(values.toArray()), parametersOf(encoder));
  }
}
