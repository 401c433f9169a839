package io.trainyard.engine.familiarity;

import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.util.List;

/** Adds arithmetic on tensors with one row of floats for each item. */
record GraphMath(OnnxGraph graph) {

  String apply(String operator, String... tensors) {
    return graph.add(operator, List.of(tensors));
  }

  String number(float value) {
    return graph.floats(List.of(), value);
  }

  String row(float... values) {
    return graph.floats(List.of(values.length), values);
  }

  String pick(String rows, long[] places) {
    return graph.add("Gather", List.of(rows, graph.integers(places)), OnnxAttribute.of("axis", 1));
  }

  /** The sum of each row, without the dimension of its numbers. */
  String sum(String rows) {
    return graph.add(
        "ReduceSum", List.of(rows, graph.integers(1)), OnnxAttribute.of("keepdims", 0));
  }

  /** How many truth values of each row are true. */
  String count(String truths) {
    return sum(
        graph.add("Cast", List.of(truths), OnnxAttribute.of("to", TensorType.FLOAT.number())));
  }
}
