package io.trainyard.engine.export;

import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.graph.OnnxGraph;
import java.io.IOException;
import java.util.Map;

/** The inputs and the preprocessing of a model's ONNX graph. */
public interface OnnxInputs {
  /**
   * Adds the inputs and the embedding, and returns the tensor that the network receives, in the
   * item's own order.
   */
  String addTo(OnnxGraph graph, WeightsSource weights) throws IOException;

  /**
   * Returns templates with the programs {@code classify.py}, {@code classify.mjs} and {@code
   * Classify.java}, which fill {@code inputs} and then include {@code answer.py} and so on. They
   * also have {@code input-rows.md} and {@code about-items.md} for the README, and the value {@code
   * argument}. They may set {@code browserNote} and {@code javaNote}, and add packages in {@code
   * pip} and {@code npm}, whose versions must be listed in {@code onnx/tested}.
   */
  Templates templates();

  /**
   * Returns the names and contents of further files that the programs read, in the order of the
   * zip.
   */
  default Map<String, String> files() {
    return Map.of();
  }
}
