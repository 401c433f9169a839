package io.trainyard.engine.graph;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The name and shape of a trainable matrix. Such matrices follow each other in a flat array, each
 * in row-major order.
 */
public record Parameter(String name, int rows, int columns) {
  public int size() {
    return rows * columns;
  }

  public static int sizeOf(List<Parameter> parameters) {
    return parameters.stream().mapToInt(Parameter::size).sum();
  }

  /** Splits a flat tensor, and returns the tensor of each parameter by its name, in their order. */
  public static Map<String, String> split(
      OnnxGraph graph, String flat, List<Parameter> parameters) {
    Map<String, String> tensors = new LinkedHashMap<>();
    long offset = 0;
    for (Parameter parameter : parameters) {
      String values = graph.slice(flat, 0, offset, offset + parameter.size());
      tensors.put(parameter.name, graph.reshape(values, parameter.rows, parameter.columns));
      offset += parameter.size();
    }
    return tensors;
  }
}
