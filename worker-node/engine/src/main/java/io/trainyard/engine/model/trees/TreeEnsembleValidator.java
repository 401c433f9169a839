package io.trainyard.engine.model.trees;

/**
 * Checks that untrusted floats are a {@link TreeEnsemble} whose trees end and whose indices are in
 * range.
 */
final class TreeEnsembleValidator {
  /** This is deeper than any tree that Trainyard builds, and shallow enough for the stack. */
  private static final int MAX_DEPTH = 64;

  private final float[] data;
  private final int inputSize;
  private final int outputSize;
  private int offset;
  private int encodingCount;

  TreeEnsembleValidator(float[] data, int inputSize, int outputSize) {
    this.data = data;
    this.inputSize = inputSize;
    this.outputSize = outputSize;
  }

  /** Throws an IllegalArgumentException that names the position of the first invalid float. */
  void run() {
    float weight = next();
    require(weight >= 0 && weight <= 1);
    nextInt(0, outputSize > 1 ? 1 : 0);
    encodingCount = nextInt(0, data.length);
    for (int encoding = 0; encoding < encodingCount; encoding++) {
      int first = nextInt(0, inputSize - 1);
      skip(nextInt(1, inputSize - first));
    }
    do {
      int length = nextInt(1, data.length);
      int root = offset;
      node(0);
      require(offset - root == length);
    } while (offset < data.length);
  }

  private void node(int depth) {
    int start = offset;
    if (nextInt(TreeEnsemble.LEAF, inputSize + encodingCount - 1) == TreeEnsemble.LEAF) {
      skip(outputSize);
      return;
    }
    require(depth < MAX_DEPTH);
    skip(1);
    int distance = nextInt(TreeEnsemble.BRANCH_LENGTH, data.length);
    node(depth + 1);
    require(offset - start == distance);
    node(depth + 1);
  }

  private void skip(int count) {
    for (int i = 0; i < count; i++) {
      next();
    }
  }

  private int nextInt(int min, int max) {
    float value = next();
    require(value == (int) value && value >= min && value <= max);
    return (int) value;
  }

  private float next() {
    require(offset < data.length && Float.isFinite(data[offset]));
    return data[offset++];
  }

  private void require(boolean condition) {
    if (!condition) {
      throw new IllegalArgumentException("a wrong number near position " + offset);
    }
  }
}
