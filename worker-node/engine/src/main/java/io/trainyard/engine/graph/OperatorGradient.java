package io.trainyard.engine.graph;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import onnx.Onnx.AttributeProto;
import onnx.Onnx.NodeProto;
import org.jspecify.annotations.Nullable;

/**
 * The gradients of a node's inputs, given that of its output. It knows the operators as the
 * encoders use them: an input that learns is never broadcast, and normalisations run along the last
 * axis.
 */
record OperatorGradient(OnnxGraph graph, NodeProto node, String gradient) {
  /** Adds the gradient of an input to the sum of those from its other uses, if there is one. */
  String addTo(@Nullable String sum, int input) {
    if (node.getOpType().equals("Gemm") && input < 2) {
      return ofGemm(input, sum);
    }
    return sum == null ? of(input) : graph.apply("Add", sum, of(input));
  }

  private String of(int input) {
    String output = node.getOutput(0);
    return switch (node.getOpType()) {
      case "Add", "Gemm" -> gradient;
      case "Mul" -> times(gradient, node.getInput(1 - input));
      case "Relu" -> times(gradient, graph.apply("Sign", output));
      case "Reshape" -> graph.apply("Reshape", gradient, graph.apply("Shape", node.getInput(0)));
      case "Transpose" -> ofTranspose();
      case "Concat" ->
          graph.apply(
              "Slice", gradient, columnsBefore(input), columnsBefore(input + 1), graph.integers(1));
      case "MatMul" ->
          input == 0
              ? graph.apply("MatMul", gradient, transposed(1))
              : graph.apply("MatMul", transposed(0), gradient);
      case "Softmax" ->
          times(minus(gradient, reduced("ReduceSum", times(gradient, output))), output);
      case "LpNormalization" ->
          graph.apply(
              "Div",
              minus(gradient, times(output, reduced("ReduceSum", times(gradient, output)))),
              reduced("ReduceL2", node.getInput(0)));
      case "LayerNormalization" -> ofLayerNorm(input);
      default -> throw new IllegalArgumentException("no gradient for " + node.getOpType());
    };
  }

  /** The product adds to the sum itself, which saves a pass through memory. */
  private String ofGemm(int input, @Nullable String sum) {
    boolean transposed = attribute("transB").isPresent();
    List<String> factors = new ArrayList<>(List.of(gradient, node.getInput(1 - input)));
    if (input == 1 && !transposed) {
      Collections.reverse(factors);
    }
    Optional.ofNullable(sum).ifPresent(factors::add);
    return graph.add(
        "Gemm",
        factors,
        input == 0
            ? OnnxAttribute.of("transB", transposed ? 0 : 1)
            : OnnxAttribute.of("transA", 1));
  }

  private String ofTranspose() {
    List<Long> axes = attribute("perm").orElseThrow().getIntsList();
    return graph.transpose(gradient, LongStream.range(0, axes.size()).map(axes::indexOf).toArray());
  }

  private String ofLayerNorm(int input) {
    if (input > 0) {
      throw new IllegalArgumentException("the weights of a layer normalisation are frozen");
    }
    String centred = minus(node.getInput(0), reduced("ReduceMean", node.getInput(0)));
    String variance =
        graph.apply(
            "Add",
            reduced("ReduceMean", times(centred, centred)),
            graph.number(attribute("epsilon").orElseThrow().getF()));
    String scaled = times(gradient, node.getInput(1));
    String slope = graph.apply("Div", reduced("ReduceMean", times(scaled, centred)), variance);
    return times(
        minus(minus(scaled, reduced("ReduceMean", scaled)), times(centred, slope)),
        graph.apply("Reciprocal", graph.apply("Sqrt", variance)));
  }

  /** For matrices that stand side by side. */
  private String columnsBefore(int input) {
    return node.getInputList().stream()
        .limit(input)
        .map(part -> graph.slice(graph.apply("Shape", part), 0, 1, 2))
        .reduce(graph.integers(0), (sum, columns) -> graph.apply("Add", sum, columns));
  }

  /** For a factor of the shape (item, head, row, column). */
  private String transposed(int input) {
    return graph.transpose(node.getInput(input), 0, 1, 3, 2);
  }

  private String reduced(String operator, String tensor) {
    return graph.apply(operator, tensor, graph.integers(-1));
  }

  private String times(String left, String right) {
    return graph.apply("Mul", left, right);
  }

  private String minus(String left, String right) {
    return graph.apply("Sub", left, right);
  }

  private Optional<AttributeProto> attribute(String name) {
    return node.getAttributeList().stream()
        .filter(found -> found.getName().equals(name))
        .findFirst();
  }
}
