package io.trainyard.engine.extension.trees;

import io.trainyard.engine.model.trees.TreeEnsemble;
import java.util.Arrays;

/** Writes built trees in the flat format of {@link TreeEnsemble}. */
final class TreeEnsembleWriter {
  private final FeatureMatrix matrix;
  private final BinnedColumn[] columns;
  private final int outputSize;
  private float[] initialScores;
  private float[] data = new float[1024];
  private int length;

  /** The initial scores are added to the leaves of the first tree. */
  TreeEnsembleWriter(
      FeatureMatrix matrix, BinnedColumn[] columns, float[] initialScores, boolean softmax) {
    this.matrix = matrix;
    this.columns = columns;
    this.outputSize = initialScores.length;
    this.initialScores = initialScores;
    append(0, softmax ? 1 : 0, matrix.encodings().size());
    matrix.encodings().forEach(encoding -> append(encoding.toFloats()));
  }

  void add(TreeNode root) {
    int lengthOffset = length;
    append(0);
    addNode(root);
    data[lengthOffset] = length - lengthOffset - 1;
    initialScores = new float[outputSize];
  }

  private void addNode(TreeNode node) {
    TreeNode.Branch branch = node.branch;
    if (branch == null) {
      append(TreeEnsemble.LEAF);
      for (int output = 0; output < outputSize; output++) {
        append(initialScores[output] + node.values[output]);
      }
      return;
    }
    int offset = length;
    int column = branch.split().column();
    append(matrix.inputOf(column), columns[column].thresholdAfter(branch.split().bin()), 0);
    addNode(branch.left());
    data[offset + 2] = length - offset;
    addNode(branch.right());
  }

  private void append(float... values) {
    if (length + values.length > data.length) {
      data = Arrays.copyOf(data, 2 * (length + values.length));
    }
    System.arraycopy(values, 0, data, length, values.length);
    length += values.length;
  }

  TreeEnsemble build(int inputSize) {
    return new TreeEnsemble(Arrays.copyOf(data, length), inputSize, outputSize);
  }
}
