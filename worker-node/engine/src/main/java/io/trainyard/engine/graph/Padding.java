package io.trainyard.engine.graph;

/**
 * Converts between a row for each real token, and equally many rows for each text. Only attention
 * needs the padding, so texts of any lengths can share a batch at little cost.
 *
 * @param present (padded row, 1): 1 for a real token, else 0
 * @param realRows the padded row of each real token
 * @param sources for each padded row the last real token up to it
 */
public record Padding(OnnxGraph graph, String present, String realRows, String sources) {
  /** Takes floats of the shape (text, token). */
  public static Padding of(OnnxGraph graph, String present) {
    String flat = graph.cast(graph.reshape(present, -1), TensorType.INT64);
    return new Padding(
        graph,
        graph.reshape(present, -1, 1),
        graph.reshape(graph.apply("NonZero", flat), -1),
        graph.apply("Sub", graph.apply("CumSum", flat, graph.integers(0)), graph.integers(1)));
  }

  /** The added rows must have no effect on the result. */
  public String add(String rows) {
    return graph.withGradient(rows, graph.apply("Gather", rows, sources), this::remove);
  }

  public String remove(String rows) {
    return graph.withGradient(
        rows,
        graph.apply("Gather", rows, realRows),
        gradient -> graph.apply("Mul", add(gradient), present));
  }
}
