package io.trainyard.engine.encoder;

import io.trainyard.engine.encoder.EncoderArchitecture.ForPictures;
import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import java.util.ArrayList;
import java.util.List;

/**
 * A residual network of basic blocks (He et al., 2016). Its embedding is the global average pooling
 * of the last feature map.
 */
final class ResNetGraph {
  static final ForPictures RESNET18 =
      new ForPictures(
          1, 36, 3.6, (weights, pictures, rows, columns) -> new ResNetGraph(weights).add(pictures));

  private final GraphWeights weights;
  private final OnnxGraph graph;
  private final EncoderLayers layers;

  ResNetGraph(GraphWeights weights) {
    this.weights = weights;
    this.graph = weights.graph();
    this.layers = new EncoderLayers(weights);
  }

  /** Turns normalized pictures (batch, 3, height, width) into embeddings (batch, channels). */
  String add(String pictures) {
    String features =
        graph.add(
            "MaxPool",
            List.of(graph.apply("Relu", convBatchNorm("conv1", "bn1", pictures, 2))),
            OnnxAttribute.of("kernel_shape", new long[] {3, 3}),
            OnnxAttribute.of("strides", new long[] {2, 2}),
            OnnxAttribute.of("pads", new long[] {1, 1, 1, 1}));
    for (int stage = 1; hasBlock(stage, 0); stage++) {
      for (int block = 0; hasBlock(stage, block); block++) {
        features = block("layer" + stage + "." + block + ".", features);
      }
    }
    return graph.apply("Flatten", graph.apply("GlobalAveragePool", features));
  }

  private boolean hasBlock(int stage, int block) {
    return weights.has("layer" + stage + "." + block + ".conv1.weight");
  }

  private String block(String name, String input) {
    boolean downsamples = weights.has(name + "downsample.0.weight");
    String first = convBatchNorm(name + "conv1", name + "bn1", input, downsamples ? 2 : 1);
    String second = convBatchNorm(name + "conv2", name + "bn2", graph.apply("Relu", first), 1);
    String shortcut =
        downsamples ? convBatchNorm(name + "downsample.0", name + "downsample.1", input, 2) : input;
    return graph.apply("Relu", graph.apply("Add", second, shortcut));
  }

  private String convBatchNorm(String layer, String norm, String input, int stride) {
    int pad = weights.shape(layer + ".weight").get(2) / 2;
    String convolved =
        graph.add(
            "Conv",
            List.of(input, weights.tensor(layer + ".weight")),
            OnnxAttribute.of("strides", new long[] {stride, stride}),
            OnnxAttribute.of("pads", new long[] {pad, pad, pad, pad}));
    List<String> inputs = new ArrayList<>(layers.withWeights(norm, convolved));
    inputs.add(weights.tensor(norm + ".running_mean"));
    inputs.add(weights.tensor(norm + ".running_var"));
    return graph.add("BatchNormalization", inputs);
  }
}
