package io.trainyard.engine.onnx;

import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.model.NetworkLayout;
import java.util.List;

/** Brings the numbers of items into the order in which a network takes them. */
final class NetworkOrder {
  private NetworkOrder() {}

  static String add(OnnxGraph graph, NetworkLayout layout, String items) {
    List<Integer> network = layout.networkShape();
    return switch (layout.architecture().inputFormat()) {
      case FLAT -> graph.add("Flatten", List.of(items));
      case CHANNELS_BY_STEPS -> items;
      case CHANNELS_FIRST ->
          channelsFirst(graph, items, network.get(1), network.get(2), network.get(0));
      case ROWS_AS_STEPS -> stepsFirst(graph, items, network.get(1), network.get(0));
    };
  }

  private static String channelsFirst(
      OnnxGraph graph, String items, int rows, int columns, int channels) {
    return transposed(
        graph,
        graph.add("Reshape", List.of(items, graph.integers(-1, rows, columns, channels))),
        0,
        3,
        1,
        2);
  }

  private static String stepsFirst(OnnxGraph graph, String items, int steps, int numbers) {
    return transposed(
        graph, graph.add("Reshape", List.of(items, graph.integers(-1, steps, numbers))), 1, 0, 2);
  }

  private static String transposed(OnnxGraph graph, String tensor, long... axes) {
    return graph.add("Transpose", List.of(tensor), OnnxAttribute.of("perm", axes));
  }
}
