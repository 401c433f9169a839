package io.trainyard.engine.graph;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import onnx.Onnx.GraphProto;
import onnx.Onnx.ModelProto;
import onnx.Onnx.NodeProto;

/**
 * Cuts a graph into its forward and its backward pass, so that the loss can be computed between
 * them.
 */
public final class Passes {
  private final ModelProto whole;
  private final Set<String> saved = new LinkedHashSet<>();

  /** The gradient is the input with which the backward pass begins. */
  public Passes(OnnxGraph graph, String outputGradient) {
    whole = graph.toModel("", Map.of());
    Set<String> backward = Backpropagation.dependents(graph.nodes(), Set.of(outputGradient));
    Map<String, String> transposed = new HashMap<>();
    for (NodeProto node : graph.nodes()) {
      if (backward.contains(node.getOutput(0))) {
        // The runtime folds a transpose into the product that follows it.
        node.getInputList().forEach(input -> saved.add(transposed.getOrDefault(input, input)));
      } else if (node.getOpType().equals("Transpose")) {
        transposed.put(node.getOutput(0), node.getInput(0));
      }
    }
    saved.removeAll(backward);
    whole.getGraph().getInitializerList().forEach(constant -> saved.remove(constant.getName()));
  }

  /** The tensors of the forward pass that the backward pass needs. */
  public List<String> saved() {
    return List.copyOf(saved);
  }

  /**
   * The part of the graph that computes these outputs from its own inputs and from these tensors.
   */
  public ModelProto part(Map<String, TensorType> given, List<String> outputs) {
    Set<String> needed = new HashSet<>(outputs);
    Deque<NodeProto> nodes = new ArrayDeque<>();
    GraphProto all = whole.getGraph();
    for (int i = all.getNodeCount() - 1; i >= 0; i--) {
      NodeProto node = all.getNode(i);
      if (needed.contains(node.getOutput(0)) && !given.containsKey(node.getOutput(0))) {
        nodes.addFirst(node);
        needed.addAll(node.getInputList());
      }
    }
    GraphProto.Builder part = GraphProto.newBuilder().setName("part").addAllNode(nodes);
    all.getInitializerList().stream()
        .filter(constant -> needed.contains(constant.getName()))
        .forEach(part::addInitializer);
    all.getInputList().stream()
        .filter(input -> needed.contains(input.getName()))
        .forEach(part::addInput);
    given.forEach(
        (name, type) ->
            part.addInputBuilder()
                .setName(name)
                .getTypeBuilder()
                .getTensorTypeBuilder()
                .setElemType(type.number()));
    outputs.stream().distinct().forEach(name -> part.addOutputBuilder().setName(name));
    return whole.toBuilder().setGraph(part).build();
  }
}
