package io.trainyard.engine.graph;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A matrix that learns. Such matrices lie one after the other in a flat array, row by row. */
public record Parameter(String name, int rows, int columns) {
  public int size() {
    return rows * columns;
  }

  public static int sizeOf(List<Parameter> all) {
    return all.stream().mapToInt(Parameter::size).sum();
  }

  /** Cuts a flat tensor into one for each parameter; by name, in their order. */
  public static Map<String, String> split(OnnxGraph graph, String flat, List<Parameter> all) {
    Map<String, String> tensors = new LinkedHashMap<>();
    long first = 0;
    for (Parameter parameter : all) {
      String values = graph.slice(flat, 0, first, first + parameter.size());
      tensors.put(parameter.name, graph.reshape(values, parameter.rows, parameter.columns));
      first += parameter.size();
    }
    return tensors;
  }
}
