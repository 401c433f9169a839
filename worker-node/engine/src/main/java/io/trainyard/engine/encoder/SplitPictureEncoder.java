package io.trainyard.engine.encoder;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.engine.graph.SafetensorsFile;
import io.trainyard.simd.transformer.Transformer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Splits DINOv2. The trunk's output is the hidden states after the frozen blocks. */
record SplitPictureEncoder(PictureEmbedding whole) implements SplitEncoder {
  @Override
  public Encoder encoder() {
    return whole.encoder();
  }

  @Override
  public int trunkSize() {
    return (1 + whole.scaled(0) * whole.scaled(1) / (Dinov2Graph.PATCH * Dinov2Graph.PATCH))
        * whole.size();
  }

  @Override
  public int tokenCount(float[] trunkOutput) {
    return trunkOutput.length / whole.size();
  }

  /** The last block is not counted, because it computes only the class token. */
  @Override
  public double tailFraction() {
    return 1 - Dinov2Graph.FROZEN_BLOCKS / (Dinov2Graph.BLOCKS - 1.0);
  }

  @Override
  public Embedder openTrunk(WeightsSource weights) throws IOException {
    return whole.open(
        weights,
        trunkSize(),
        (file, pixels) ->
            file.graph()
                .reshape(
                    layers(file).trunk(whole.normalised(file.graph(), pixels)), -1, trunkSize()));
  }

  @Override
  public Tail tail() {
    List<String> norms = new ArrayList<>();
    Map<String, String> scales = new HashMap<>();
    for (int block = Dinov2Graph.FROZEN_BLOCKS; block < Dinov2Graph.BLOCKS; block++) {
      String name = "encoder.layer." + block;
      norms.addAll(List.of(name + ".norm1", name + ".norm2"));
      scales.put(name + ".attention.output.dense", name + ".layer_scale1.lambda1");
      scales.put(name + ".mlp.fc2", name + ".layer_scale2.lambda1");
    }
    norms.add("layernorm");
    return new Tail(Transformer.Style.VIT, Dinov2Graph.HEADS, Dinov2Graph.EPSILON, norms, scales);
  }

  @Override
  public List<float[]> sequences(float[] trunkOutput, SafetensorsFile weights) {
    return List.of(trunkOutput);
  }

  private Dinov2Graph layers(GraphWeights file) {
    return new Dinov2Graph(file, whole.scaled(0), whole.scaled(1));
  }
}
