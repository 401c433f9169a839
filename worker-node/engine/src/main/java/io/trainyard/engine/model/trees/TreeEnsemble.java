package io.trainyard.engine.model.trees;

import io.trainyard.engine.targets.CrossEntropyLoss;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Trained decision trees, whose leaves add up to a prediction. They are one immutable array of
 * floats, in memory, in Redis and in a model file, so that a few lines in any language can run
 * them. The array contains:
 *
 * <ol>
 *   <li>the weight of the trees in the model, 1 if their sums go through a softmax, and the number
 *       of target encodings;
 *   <li>for each {@code TargetEncoding}: its first input, the number of its inputs, and a factor
 *       for each. Each such dot product is a further input after those of the item;
 *   <li>for each tree: its length and its nodes. A branch has the index of an input, a threshold,
 *       and the distance to its right child, which gets the inputs from the threshold on. Its left
 *       child follows it directly. A leaf has -1 and a value for each output.
 * </ol>
 */
public final class TreeEnsemble {
  public static final int LEAF = -1;
  public static final int BRANCH_LENGTH = 3;
  static final int HEAD_LENGTH = 3;
  private static final int INTERLEAVED_TREES = 32;

  private final float[] data;
  private final int inputSize;
  private final int outputSize;
  private final int[] encodingOffsets;
  private final int[] roots;

  /** Takes ownership of the array. Untrusted data must first pass {@link TreeEnsembleValidator}. */
  public TreeEnsemble(float[] data, int inputSize, int outputSize) {
    this.data = data;
    this.inputSize = inputSize;
    this.outputSize = outputSize;
    this.encodingOffsets = new int[(int) data[2]];
    int offset = HEAD_LENGTH;
    for (int i = 0; i < encodingOffsets.length; i++) {
      encodingOffsets[i] = offset;
      offset += 2 + (int) data[offset + 1];
    }
    this.roots =
        IntStream.iterate(offset + 1, root -> root < data.length, root -> end(root) + 1).toArray();
  }

  /**
   * Reads what {@link #bytes} has written.
   *
   * @throws IllegalArgumentException if the bytes are not valid trees with these sizes
   */
  public static TreeEnsemble read(byte[] bytes, int inputSize, int outputSize) {
    float[] data = new float[bytes.length / Float.BYTES];
    ByteBuffer.wrap(bytes).asFloatBuffer().get(data);
    new TreeEnsembleValidator(data, inputSize, outputSize).run();
    return new TreeEnsemble(data, inputSize, outputSize);
  }

  /** Returns the array as big-endian floats. */
  public byte[] bytes() {
    ByteBuffer bytes = ByteBuffer.allocate(data.length * Float.BYTES);
    bytes.asFloatBuffer().put(data);
    return bytes.array();
  }

  public float weight() {
    return data[0];
  }

  public int treeCount() {
    return roots.length;
  }

  /** Returns the first trees, with the weight that they get in a model. */
  public TreeEnsemble firstTrees(int count, float weight) {
    float[] prefix = Arrays.copyOf(data, end(roots[count - 1]));
    prefix[0] = weight;
    return new TreeEnsemble(prefix, inputSize, outputSize);
  }

  /** Returns the outputs for the item whose features start at this offset. */
  public float[] predict(float[] items, int itemOffset) {
    float[] item = withTargetEncodings(items, itemOffset);
    float[] rawScores = new float[outputSize];
    for (int tree = 0; tree < treeCount(); tree += INTERLEAVED_TREES) {
      addLeaves(
          Arrays.copyOfRange(roots, tree, Math.min(treeCount(), tree + INTERLEAVED_TREES)),
          item,
          rawScores);
    }
    return activate(rawScores);
  }

  /**
   * Returns for each item the outputs of the first trees, with the shape (stage, output), where
   * each stage has one of the ascending counts of trees. It is twice as fast as predicting item by
   * item, because each tree stays in the processor's cache.
   */
  public List<float[][]> stagedPredict(float[] items, int[] itemOffsets, int[] treeCounts) {
    float[][] rows =
        IntStream.of(itemOffsets)
            .mapToObj(itemOffset -> withTargetEncodings(items, itemOffset))
            .toArray(float[][]::new);
    float[][] rawScores = new float[rows.length][outputSize];
    List<float[][]> predictions =
        Stream.generate(() -> new float[treeCounts.length][]).limit(rows.length).toList();
    int[] nodes = new int[rows.length];
    for (int stage = 0, tree = 0; stage < treeCounts.length; stage++) {
      for (; tree < treeCounts[stage]; tree++) {
        Arrays.fill(nodes, roots[tree]);
        addLeaves(nodes, rows, rawScores);
      }
      for (int i = 0; i < rows.length; i++) {
        predictions.get(i)[stage] = activate(rawScores[i]);
      }
    }
    return predictions;
  }

  private float[] activate(float[] rawScores) {
    float[] outputs = rawScores.clone();
    if (hasSoftmax()) {
      CrossEntropyLoss.softmax(outputs, 0, outputSize);
    }
    return outputs;
  }

  private float[] withTargetEncodings(float[] items, int itemOffset) {
    float[] item = new float[inputSize + encodingOffsets.length];
    System.arraycopy(items, itemOffset, item, 0, inputSize);
    for (int i = 0; i < encodingOffsets.length; i++) {
      int first = (int) data[encodingOffsets[i]];
      int count = (int) data[encodingOffsets[i] + 1];
      for (int value = 0; value < count; value++) {
        item[inputSize + i] += item[first + value] * data[encodingOffsets[i] + 2 + value];
      }
    }
    return item;
  }

  /**
   * Descends several trees in turn and without branches, so that the processor overlaps their
   * steps.
   */
  private void addLeaves(int[] nodes, float[] item, float[] rawScores) {
    for (int moved = 1; moved != 0; ) {
      moved = 0;
      for (int i = 0; i < nodes.length; i++) {
        moved |= descend(nodes, i, item);
      }
    }
    for (int leaf : nodes) {
      addLeaf(leaf, rawScores);
    }
  }

  /** Descends one tree for several items in the same way. */
  private void addLeaves(int[] nodes, float[][] items, float[][] rawScores) {
    for (int moved = 1; moved != 0; ) {
      moved = 0;
      for (int i = 0; i < nodes.length; i++) {
        moved |= descend(nodes, i, items[i]);
      }
    }
    for (int i = 0; i < nodes.length; i++) {
      addLeaf(nodes[i], rawScores[i]);
    }
  }

  /**
   * Moves one of the nodes to its child, and returns the distance in the array, which is 0 for a
   * leaf.
   */
  private int descend(int[] nodes, int index, float[] item) {
    int offset = nodes[index];
    int input = (int) data[offset];
    int branchMask = ~(input >> 31);
    int toRightChild = (int) data[Math.min(offset + 2, data.length - 1)];
    int distance =
        (item[input & branchMask] < data[offset + 1] ? BRANCH_LENGTH : toRightChild) & branchMask;
    nodes[index] = offset + distance;
    return distance;
  }

  private void addLeaf(int leaf, float[] rawScores) {
    for (int output = 0; output < outputSize; output++) {
      rawScores[output] += data[leaf + 1 + output];
    }
  }

  private int end(int root) {
    return root + (int) data[root - 1];
  }

  public boolean hasSoftmax() {
    return data[1] == 1;
  }

  public int outputSize() {
    return outputSize;
  }

  /** Returns the offset of each target encoding. */
  IntStream encodingOffsets() {
    return IntStream.of(encodingOffsets);
  }

  /** Returns the offset of each node of a tree. */
  IntStream nodes(int tree) {
    return IntStream.iterate(
        roots[tree],
        offset -> offset < end(roots[tree]),
        offset -> offset + (data[offset] == LEAF ? 1 + outputSize : BRANCH_LENGTH));
  }

  float floatAt(int offset) {
    return data[offset];
  }
}
