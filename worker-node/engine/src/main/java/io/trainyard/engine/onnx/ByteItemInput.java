package io.trainyard.engine.onnx;

import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import io.trainyard.engine.model.NetworkLayout;
import java.util.List;

/** The input for pictures and other items of bytes: the numbers from 0 to 255 in their shape. */
final class ByteItemInput {
  private static final float BYTE_SCALE = 1f / 255f;

  private ByteItemInput() {}

  static String nameFor(ItemShape items) {
    return items.pictureChannels() > 0 ? "pictures" : "items";
  }

  /** Adds the input and returns its numbers as floats from 0 to 1. */
  static String scaled(OnnxGraph graph, ItemShape shape) {
    String bytes = graph.input(nameFor(shape), TensorType.UINT8, shape.dimensions());
    String floats =
        graph.add("Cast", List.of(bytes), OnnxAttribute.of("to", TensorType.FLOAT.number()));
    return graph.add("Mul", List.of(floats, graph.floats(List.of(), BYTE_SCALE)));
  }

  /** Returns the items as the network takes them. */
  static String inNetworkOrder(OnnxGraph graph, NetworkLayout layout, String items) {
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
