package io.trainyard.engine.encoder;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.engine.graph.OnnxGraph;
import java.io.IOException;
import java.util.Map;

/** DINOv2, whose trunk gives the tokens behind its frozen blocks. */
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
  public int tokens(float[] ofTrunk) {
    return ofTrunk.length / whole.size();
  }

  /** The last block does little. */
  @Override
  public double tailShare() {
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
  public String addTail(
      OnnxGraph graph, String trunk, WeightsSource weights, Map<String, String> parameters)
      throws IOException {
    SafetensorsFile file = SafetensorsFile.learningIn(graph, weights, encoder(), parameters);
    return whole.withUsualLength(file, layers(file).tail(trunk));
  }

  private Dinov2Graph layers(SafetensorsFile file) {
    return new Dinov2Graph(file, whole.scaled(0), whole.scaled(1));
  }
}
