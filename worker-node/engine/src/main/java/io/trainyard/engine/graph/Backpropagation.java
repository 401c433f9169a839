package io.trainyard.engine.graph;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import onnx.Onnx.NodeProto;

/**
 * Adds the backward pass to a graph: reverse-mode automatic differentiation. All tensors but the
 * given parameters are frozen, and what depends only on those gets no gradient.
 */
public final class Backpropagation {
  private final OnnxGraph graph;
  private final Set<String> learning;
  private final Map<String, String> gradients = new HashMap<>();

  /** See {@link OnnxGraph#withGradient}. */
  record Rule(String input, UnaryOperator<String> backward) {}

  private Backpropagation(OnnxGraph graph, Collection<String> parameters) {
    this.graph = graph;
    this.learning = dependents(graph.nodes(), parameters);
  }

  /** Returns one flat tensor with the gradients of the parameters, given that of the output. */
  public static String add(
      OnnxGraph graph, Collection<String> parameters, String output, String outputGradient) {
    Backpropagation pass = new Backpropagation(graph, parameters);
    pass.gradients.put(output, outputGradient);
    List<NodeProto> nodes = graph.nodes();
    for (int i = nodes.size() - 1; i >= 0; i--) {
      pass.backward(nodes.get(i));
    }
    return graph.concat(
        0,
        parameters.stream()
            .map(tensor -> graph.reshape(Objects.requireNonNull(pass.gradients.get(tensor)), -1))
            .toList());
  }

  /** These tensors, and all whose values are computed from theirs. */
  static Set<String> dependents(List<NodeProto> nodes, Collection<String> sources) {
    Set<String> found = new HashSet<>(sources);
    for (NodeProto node : nodes) {
      if (!node.getOpType().equals("Shape")
          && node.getInputList().stream().anyMatch(found::contains)) {
        found.addAll(node.getOutputList());
      }
    }
    return found;
  }

  private void backward(NodeProto node) {
    String gradient = gradients.get(node.getOutput(0));
    if (gradient == null) {
      return;
    }
    Optional<Rule> rule = graph.gradientRule(node.getOutput(0));
    if (rule.isPresent()) {
      gradients.merge(
          rule.get().input,
          rule.get().backward.apply(gradient),
          (sum, term) -> graph.apply("Add", sum, term));
      return;
    }
    for (int i = 0; i < node.getInputCount(); i++) {
      String input = node.getInput(i);
      if (learning.contains(input)) {
        gradients.put(
            input, new OperatorGradient(graph, node, gradient).addTo(gradients.get(input), i));
      }
    }
  }
}
