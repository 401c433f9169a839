package io.trainyard.engine.trees;

/** Checks that untrusted numbers are {@link TreeEnsemble} that end and stay within their arrays. */
final class TreeEnsembleValidator {
  /** Deeper than any tree that is grown here, and shallow enough for the stack. */
  private static final int MAX_DEPTH = 64;

  private final float[] numbers;
  private final int inputs;
  private final int outputs;
  private int at;
  private int means;

  TreeEnsembleValidator(float[] numbers, int inputs, int outputs) {
    this.numbers = numbers;
    this.inputs = inputs;
    this.outputs = outputs;
  }

  /** Throws an IllegalArgumentException that names the first wrong number. */
  void run() {
    float weight = next();
    require(weight >= 0 && weight <= 1);
    whole(0, outputs > 1 ? 1 : 0);
    means = whole(0, numbers.length);
    for (int mean = 0; mean < means; mean++) {
      int first = whole(0, inputs - 1);
      skip(whole(1, inputs - first));
    }
    do {
      int length = whole(1, numbers.length);
      int root = at;
      node(0);
      require(at - root == length);
    } while (at < numbers.length);
  }

  private void node(int depth) {
    int start = at;
    if (whole(TreeEnsemble.LEAF, inputs + means - 1) == TreeEnsemble.LEAF) {
      skip(outputs);
      return;
    }
    require(depth < MAX_DEPTH);
    skip(1);
    int distance = whole(TreeEnsemble.BRANCH_LENGTH, numbers.length);
    node(depth + 1);
    require(at - start == distance);
    node(depth + 1);
  }

  private void skip(int count) {
    for (int i = 0; i < count; i++) {
      next();
    }
  }

  private int whole(int least, int most) {
    float number = next();
    require(number == (int) number && number >= least && number <= most);
    return (int) number;
  }

  private float next() {
    require(at < numbers.length && Float.isFinite(numbers[at]));
    return numbers[at++];
  }

  private void require(boolean holds) {
    if (!holds) {
      throw new IllegalArgumentException("a wrong number near position " + at);
    }
  }
}
