package io.trainyard.engine.model.trees;

import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Adds tree ensembles to an ONNX graph as TreeEnsembleRegressor operators. */
public final class OnnxTrees {
  private final TreeEnsemble trees;

  /**
   * For each node of all trees, these hold its offset in the array, its tree, and its index in that
   * tree.
   */
  private final int[] nodeOffsets;

  private final int[] treeIds;
  private final int[] nodeIds;

  private OnnxTrees(TreeEnsemble trees) {
    this.trees = trees;
    this.nodeOffsets = IntStream.range(0, trees.treeCount()).flatMap(trees::nodes).toArray();
    this.treeIds = new int[nodeOffsets.length];
    this.nodeIds = new int[nodeOffsets.length];
    for (int tree = 0, node = 0; tree < trees.treeCount(); tree++) {
      long count = trees.nodes(tree).count();
      for (int number = 0; number < count; number++, node++) {
        treeIds[node] = tree;
        nodeIds[node] = number;
      }
    }
  }

  /**
   * Returns the weighted mean of a network's outputs and those of the trees. The items must be
   * flat.
   */
  public static String blend(OnnxGraph graph, BlendedTrees blended, String items, String outputs) {
    if (blended.byKind().isEmpty()) {
      return outputs;
    }
    List<String> parts = new ArrayList<>(List.of(times(graph, outputs, blended.networkWeight())));
    blended.byKind().values().stream()
        .filter(trees -> trees.weight() > 0)
        .map(trees -> times(graph, new OnnxTrees(trees).add(graph, items), trees.weight()))
        .forEach(parts::add);
    return graph.add("Sum", parts);
  }

  private static String times(OnnxGraph graph, String outputs, float weight) {
    return graph.apply("Mul", outputs, graph.scalar(weight));
  }

  private String add(OnnxGraph graph, String items) {
    int outputSize = trees.outputSize();
    int[] leaves = IntStream.range(0, nodeOffsets.length).filter(this::isLeaf).toArray();
    int targets = leaves.length * outputSize;
    String rawScores =
        graph.add(
            "TreeEnsembleRegressor",
            List.of(withTargetEncodings(graph, items)),
            OnnxAttribute.of("n_targets", outputSize),
            OnnxAttribute.of("nodes_treeids", ofNodes(node -> treeIds[node])),
            OnnxAttribute.of("nodes_nodeids", ofNodes(node -> nodeIds[node])),
            OnnxAttribute.of("nodes_modes", modes()),
            OnnxAttribute.of("nodes_featureids", ofBranches(node -> (long) number(node, 0))),
            OnnxAttribute.ofFloats(
                "nodes_values", nodeOffsets.length, node -> isLeaf(node) ? 0 : number(node, 1)),
            OnnxAttribute.of("nodes_truenodeids", ofBranches(node -> nodeIds[node + 1])),
            OnnxAttribute.of("nodes_falsenodeids", ofBranches(node -> nodeIds[rightChild(node)])),
            OnnxAttribute.of(
                "target_treeids", longs(targets, i -> treeIds[leaves[i / outputSize]])),
            OnnxAttribute.of(
                "target_nodeids", longs(targets, i -> nodeIds[leaves[i / outputSize]])),
            OnnxAttribute.of("target_ids", longs(targets, i -> i % outputSize)),
            OnnxAttribute.ofFloats(
                "target_weights",
                targets,
                i -> number(leaves[i / outputSize], 1 + i % outputSize)));
    return trees.hasSoftmax() ? graph.apply("Softmax", rawScores) : rawScores;
  }

  private String withTargetEncodings(OnnxGraph graph, String items) {
    List<String> parts = new ArrayList<>(List.of(items));
    trees.encodingOffsets().forEach(offset -> parts.add(targetEncoding(graph, items, offset)));
    return parts.size() == 1 ? items : graph.concat(1, parts);
  }

  private String targetEncoding(OnnxGraph graph, String items, int offset) {
    long first = (long) trees.floatAt(offset);
    float[] encodedValues = new float[(int) trees.floatAt(offset + 1)];
    for (int i = 0; i < encodedValues.length; i++) {
      encodedValues[i] = trees.floatAt(offset + 2 + i);
    }
    String end = graph.integers(first + encodedValues.length);
    String values = graph.apply("Slice", items, graph.integers(first), end, graph.integers(1));
    return graph.apply(
        "MatMul", values, graph.floats(List.of(encodedValues.length, 1), encodedValues));
  }

  private List<String> modes() {
    return IntStream.range(0, nodeOffsets.length)
        .mapToObj(node -> isLeaf(node) ? "LEAF" : "BRANCH_LT")
        .toList();
  }

  private int rightChild(int node) {
    return Arrays.binarySearch(nodeOffsets, nodeOffsets[node] + (int) number(node, 2));
  }

  private boolean isLeaf(int node) {
    return number(node, 0) == TreeEnsemble.LEAF;
  }

  private float number(int node, int offset) {
    return trees.floatAt(nodeOffsets[node] + offset);
  }

  private long[] ofBranches(IntToLongFunction value) {
    return ofNodes(node -> isLeaf(node) ? 0 : value.applyAsLong(node));
  }

  private long[] ofNodes(IntToLongFunction value) {
    return longs(nodeOffsets.length, value);
  }

  private static long[] longs(int count, IntToLongFunction value) {
    return LongStream.range(0, count).map(i -> value.applyAsLong((int) i)).toArray();
  }
}
