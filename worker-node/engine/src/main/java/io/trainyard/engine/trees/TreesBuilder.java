package io.trainyard.engine.trees;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.trainyard.contract.codec.Json;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Collects the trees of XGBoost's models as {@link Trees}. */
final class TreesBuilder {
  private final TreeRows rows;
  private final int outputs;
  private float[] start;
  private float[] numbers = new float[1024];
  private int length;

  /**
   * A tree of XGBoost's JSON, with an entry for each node.
   *
   * @param lower -1 for a leaf
   * @param higher for a leaf of several outputs, its place among the leaves
   * @param thresholds for a leaf of one output, its value
   */
  @SuppressWarnings("ArrayRecordComponent") // Only read.
  record Grown(
      @JsonProperty("left_children") int[] lower,
      @JsonProperty("right_children") int[] higher,
      @JsonProperty("split_indices") int[] columns,
      @JsonProperty("split_conditions") float[] thresholds,
      @JsonProperty("leaf_weights") float @Nullable [] leaves) {}

  /**
   * @param start the sums before the first tree
   */
  TreesBuilder(TreeRows rows, float[] start, boolean softmax) {
    this.rows = rows;
    this.outputs = start.length;
    this.start = start;
    append(0, softmax ? 1 : 0, rows.means().size());
    rows.means().forEach(mean -> append(mean.numbers()));
  }

  void add(byte[] model) throws IOException {
    try (JsonParser json = Json.parser(new ByteArrayInputStream(model))) {
      while (json.nextToken() != null) {
        if (json.hasToken(JsonToken.START_ARRAY) && "trees".equals(json.currentName())) {
          while (json.nextToken() == JsonToken.START_OBJECT) {
            add(json.readValueAs(Grown.class));
          }
        }
      }
    }
  }

  private void add(Grown tree) {
    int head = length;
    append(0);
    addNode(tree, 0);
    numbers[head] = length - head - 1;
    start = new float[outputs];
  }

  private void addNode(Grown tree, int node) {
    if (tree.lower[node] < 0) {
      append(Trees.LEAF);
      float[] values = tree.leaves == null ? tree.thresholds : tree.leaves;
      int first = tree.leaves == null ? node : tree.higher[node] * outputs;
      for (int output = 0; output < outputs; output++) {
        append(start[output] + values[first + output]);
      }
      return;
    }
    int at = length;
    int column = tree.columns[node];
    append(rows.inputOf(column), rows.between(column, tree.thresholds[node]), 0);
    addNode(tree, tree.lower[node]);
    numbers[at + 2] = length - at;
    addNode(tree, tree.higher[node]);
  }

  private void append(float... more) {
    if (length + more.length > numbers.length) {
      numbers = Arrays.copyOf(numbers, 2 * (length + more.length));
    }
    System.arraycopy(more, 0, numbers, length, more.length);
    length += more.length;
  }

  Trees build(int inputs) {
    return new Trees(Arrays.copyOf(numbers, length), inputs, outputs);
  }
}
