package io.trainyard.engine.trees;

import io.trainyard.engine.targets.ClassificationTarget;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Trees whose leaves add up to an answer. They are one array of floats, in memory, in Redis and in
 * a model file, so that a few lines in any language can answer with them:
 *
 * <ol>
 *   <li>their weight in the model, 1 if the sums go through a softmax, and the number of means;
 *   <li>for each mean: its first input, the number of its inputs, and a factor for each. The sums
 *       of these products are further inputs after those of the item, see {@link TargetEncoding};
 *   <li>for each tree: its length and its nodes. A branch has an input, a threshold, and the
 *       distance to the node for inputs from the threshold on; the node for lower ones follows it.
 *       A leaf has -1 and a number for each output.
 * </ol>
 *
 * Immutable.
 */
public final class TreeEnsemble {
  public static final int LEAF = -1;
  public static final int BRANCH_LENGTH = 3;
  static final int HEAD_LENGTH = 3;
  private static final int SIDE_BY_SIDE = 32;

  private final float[] numbers;
  private final int inputs;
  private final int outputs;
  private final int[] means;
  private final int[] roots;

  /** Takes the array, which must have passed {@link TreeEnsembleValidator} if it is not trusted. */
  TreeEnsemble(float[] numbers, int inputs, int outputs) {
    this.numbers = numbers;
    this.inputs = inputs;
    this.outputs = outputs;
    this.means = new int[(int) numbers[2]];
    int at = HEAD_LENGTH;
    for (int i = 0; i < means.length; i++) {
      means[i] = at;
      at += 2 + (int) numbers[at + 1];
    }
    this.roots =
        IntStream.iterate(at + 1, root -> root < numbers.length, root -> end(root) + 1).toArray();
  }

  /**
   * Reads what {@link #bytes} has written.
   *
   * @throws IllegalArgumentException if these are no trees with such inputs and outputs
   */
  public static TreeEnsemble read(byte[] bytes, int inputs, int outputs) {
    float[] numbers = new float[bytes.length / Float.BYTES];
    ByteBuffer.wrap(bytes).asFloatBuffer().get(numbers);
    new TreeEnsembleValidator(numbers, inputs, outputs).run();
    return new TreeEnsemble(numbers, inputs, outputs);
  }

  /** Big-endian floats. */
  public byte[] bytes() {
    ByteBuffer bytes = ByteBuffer.allocate(numbers.length * Float.BYTES);
    bytes.asFloatBuffer().put(numbers);
    return bytes.array();
  }

  public float weight() {
    return numbers[0];
  }

  public int treeCount() {
    return roots.length;
  }

  /** The first trees, with their weight in a model. */
  public TreeEnsemble firstTrees(int count, float weight) {
    float[] kept = Arrays.copyOf(numbers, end(roots[count - 1]));
    kept[0] = weight;
    return new TreeEnsemble(kept, inputs, outputs);
  }

  /** The answer for an item, whose numbers begin at a position of the array. */
  public float[] predict(float[] items, int from) {
    float[] item = withMeans(items, from);
    float[] sums = new float[outputs];
    for (int tree = 0; tree < treeCount(); tree += SIDE_BY_SIDE) {
      addLeaves(
          Arrays.copyOfRange(roots, tree, Math.min(treeCount(), tree + SIDE_BY_SIDE)), item, sums);
    }
    return answerOf(sums);
  }

  /**
   * For each of several items, the answers of the first trees, for each of these ascending counts.
   * It is twice as fast as one item after the other, because a tree stays in the processor's cache.
   */
  public List<float[][]> stagedPredict(float[] items, int[] starts, int[] counts) {
    float[][] rows =
        IntStream.of(starts).mapToObj(from -> withMeans(items, from)).toArray(float[][]::new);
    float[][] sums = new float[rows.length][outputs];
    List<float[][]> answers =
        Stream.generate(() -> new float[counts.length][]).limit(rows.length).toList();
    int[] nodes = new int[rows.length];
    for (int stage = 0, tree = 0; stage < counts.length; stage++) {
      for (; tree < counts[stage]; tree++) {
        Arrays.fill(nodes, roots[tree]);
        addLeaves(nodes, rows, sums);
      }
      for (int i = 0; i < rows.length; i++) {
        answers.get(i)[stage] = answerOf(sums[i]);
      }
    }
    return answers;
  }

  private float[] answerOf(float[] sums) {
    float[] answer = sums.clone();
    if (hasSoftmax()) {
      new ClassificationTarget(outputs).activate(answer, 0);
    }
    return answer;
  }

  private float[] withMeans(float[] items, int from) {
    float[] item = new float[inputs + means.length];
    System.arraycopy(items, from, item, 0, inputs);
    for (int i = 0; i < means.length; i++) {
      int first = (int) numbers[means[i]];
      int count = (int) numbers[means[i] + 1];
      for (int value = 0; value < count; value++) {
        item[inputs + i] += item[first + value] * numbers[means[i] + 2 + value];
      }
    }
    return item;
  }

  /**
   * Descends several trees in turns and without jumps, so that the processor overlaps their steps.
   */
  private void addLeaves(int[] nodes, float[] item, float[] sums) {
    for (int moved = 1; moved != 0; ) {
      moved = 0;
      for (int i = 0; i < nodes.length; i++) {
        moved |= descend(nodes, i, item);
      }
    }
    for (int leaf : nodes) {
      addLeaf(leaf, sums);
    }
  }

  /** The same for one tree and several items. */
  private void addLeaves(int[] nodes, float[][] items, float[][] sums) {
    for (int moved = 1; moved != 0; ) {
      moved = 0;
      for (int i = 0; i < nodes.length; i++) {
        moved |= descend(nodes, i, items[i]);
      }
    }
    for (int i = 0; i < nodes.length; i++) {
      addLeaf(nodes[i], sums[i]);
    }
  }

  /** Moves one of the nodes down, and returns the distance: 0 from a leaf. */
  private int descend(int[] nodes, int which, float[] item) {
    int at = nodes[which];
    int input = (int) numbers[at];
    int unlessLeaf = ~(input >> 31);
    int toHigher = (int) numbers[Math.min(at + 2, numbers.length - 1)];
    int distance =
        (item[input & unlessLeaf] < numbers[at + 1] ? BRANCH_LENGTH : toHigher) & unlessLeaf;
    nodes[which] = at + distance;
    return distance;
  }

  private void addLeaf(int leaf, float[] sums) {
    for (int output = 0; output < outputs; output++) {
      sums[output] += numbers[leaf + 1 + output];
    }
  }

  private int end(int root) {
    return root + (int) numbers[root - 1];
  }

  boolean hasSoftmax() {
    return numbers[1] == 1;
  }

  int outputs() {
    return outputs;
  }

  /** Where each mean begins. */
  IntStream means() {
    return IntStream.of(means);
  }

  /** Where each node of a tree begins. */
  IntStream nodes(int tree) {
    return IntStream.iterate(
        roots[tree],
        at -> at < end(roots[tree]),
        at -> at + (numbers[at] == LEAF ? 1 + outputs : BRANCH_LENGTH));
  }

  float number(int at) {
    return numbers[at];
  }
}
