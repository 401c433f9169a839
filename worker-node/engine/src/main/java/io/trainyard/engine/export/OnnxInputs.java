package io.trainyard.engine.export;

import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.graph.OnnxGraph;
import java.io.IOException;
import java.util.Map;

/** How the items of one model get into its ONNX graph. */
public interface OnnxInputs {
  /**
   * Adds the inputs and the embedding, and returns the numbers that the network receives, in the
   * order of an item.
   */
  String addTo(OnnxGraph graph, WeightsSource weights) throws IOException;

  /**
   * Has the programs {@code classify.py}, {@code classify.mjs} and {@code Classify.java}, which
   * fill {@code inputs} and then include {@code prediction.py} and so on; {@code input-rows.md} and
   * {@code about-items.md} for the README; and the value {@code argument}. It may set {@code
   * browserNote} and {@code javaNote}, and in {@code pip} and {@code npm} further packages, whose
   * versions must be listed in {@code onnx/tested}.
   */
  Templates templates();

  /** The names and texts of further files that the programs read, in the order of the zip. */
  default Map<String, String> files() {
    return Map.of();
  }
}
