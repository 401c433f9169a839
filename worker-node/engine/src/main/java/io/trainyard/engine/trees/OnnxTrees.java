package io.trainyard.engine.trees;

import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Adds trees to an ONNX graph. */
public final class OnnxTrees {
  private final TreeEnsemble trees;

  /** For each node of all trees: where it begins, its tree, and its number in that tree. */
  private final int[] starts;

  private final int[] treeOf;
  private final int[] numberOf;

  private OnnxTrees(TreeEnsemble trees) {
    this.trees = trees;
    this.starts = IntStream.range(0, trees.treeCount()).flatMap(trees::nodes).toArray();
    this.treeOf = new int[starts.length];
    this.numberOf = new int[starts.length];
    for (int tree = 0, node = 0; tree < trees.treeCount(); tree++) {
      long count = trees.nodes(tree).count();
      for (int number = 0; number < count; number++, node++) {
        treeOf[node] = tree;
        numberOf[node] = number;
      }
    }
  }

  /** Returns the weighted mean of a network's answers and those of the trees for flat items. */
  public static String blend(OnnxGraph graph, BlendedTrees added, String items, String answers) {
    if (added.byKind().isEmpty()) {
      return answers;
    }
    List<String> parts = new ArrayList<>(List.of(times(graph, answers, added.networkWeight())));
    added.byKind().values().stream()
        .filter(trees -> trees.weight() > 0)
        .map(trees -> times(graph, new OnnxTrees(trees).add(graph, items), trees.weight()))
        .forEach(parts::add);
    return graph.add("Sum", parts);
  }

  private static String times(OnnxGraph graph, String answers, float weight) {
    return graph.apply("Mul", answers, graph.scalar(weight));
  }

  private String add(OnnxGraph graph, String items) {
    int outputs = trees.outputs();
    int[] leaves = IntStream.range(0, starts.length).filter(this::isLeaf).toArray();
    int targets = leaves.length * outputs;
    String sums =
        graph.add(
            "TreeEnsembleRegressor",
            List.of(withMeans(graph, items)),
            OnnxAttribute.of("n_targets", outputs),
            OnnxAttribute.of("nodes_treeids", ofNodes(node -> treeOf[node])),
            OnnxAttribute.of("nodes_nodeids", ofNodes(node -> numberOf[node])),
            OnnxAttribute.of("nodes_modes", modes()),
            OnnxAttribute.of("nodes_featureids", ofBranches(node -> (long) number(node, 0))),
            OnnxAttribute.ofFloats(
                "nodes_values", starts.length, node -> isLeaf(node) ? 0 : number(node, 1)),
            OnnxAttribute.of("nodes_truenodeids", ofBranches(node -> numberOf[node + 1])),
            OnnxAttribute.of("nodes_falsenodeids", ofBranches(node -> numberOf[higher(node)])),
            OnnxAttribute.of("target_treeids", each(targets, i -> treeOf[leaves[i / outputs]])),
            OnnxAttribute.of("target_nodeids", each(targets, i -> numberOf[leaves[i / outputs]])),
            OnnxAttribute.of("target_ids", each(targets, i -> i % outputs)),
            OnnxAttribute.ofFloats(
                "target_weights", targets, i -> number(leaves[i / outputs], 1 + i % outputs)));
    return trees.hasSoftmax() ? graph.apply("Softmax", sums) : sums;
  }

  private String withMeans(OnnxGraph graph, String items) {
    List<String> parts = new ArrayList<>(List.of(items));
    trees.means().forEach(at -> parts.add(mean(graph, items, at)));
    return parts.size() == 1 ? items : graph.concat(1, parts);
  }

  private String mean(OnnxGraph graph, String items, int at) {
    long first = (long) trees.number(at);
    float[] factors = new float[(int) trees.number(at + 1)];
    for (int i = 0; i < factors.length; i++) {
      factors[i] = trees.number(at + 2 + i);
    }
    String end = graph.integers(first + factors.length);
    String values = graph.apply("Slice", items, graph.integers(first), end, graph.integers(1));
    return graph.apply("MatMul", values, graph.floats(List.of(factors.length, 1), factors));
  }

  private List<String> modes() {
    return IntStream.range(0, starts.length)
        .mapToObj(node -> isLeaf(node) ? "LEAF" : "BRANCH_LT")
        .toList();
  }

  private int higher(int node) {
    return Arrays.binarySearch(starts, starts[node] + (int) number(node, 2));
  }

  private boolean isLeaf(int node) {
    return number(node, 0) == TreeEnsemble.LEAF;
  }

  private float number(int node, int offset) {
    return trees.number(starts[node] + offset);
  }

  private long[] ofBranches(IntToLongFunction value) {
    return ofNodes(node -> isLeaf(node) ? 0 : value.applyAsLong(node));
  }

  private long[] ofNodes(IntToLongFunction value) {
    return each(starts.length, value);
  }

  private static long[] each(int count, IntToLongFunction value) {
    return LongStream.range(0, count).map(i -> value.applyAsLong((int) i)).toArray();
  }
}
