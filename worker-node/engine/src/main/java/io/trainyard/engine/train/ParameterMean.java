package io.trainyard.engine.train;

import static io.trainyard.engine.archive.FloatArray.BLOCK;

import io.trainyard.engine.archive.FloatArray;

/** Averages the parameters of a round's shares in one array, as they arrive. Not thread-safe. */
final class ParameterMean implements HelperWorkers.ParameterSink {
  private final FloatArray sum;
  private final float[] sums = new float[BLOCK];
  private final float[] values = new float[BLOCK];
  private float weight;
  private int added;

  ParameterMean(int parameters) {
    this.sum = FloatArray.allocate(parameters);
  }

  void start(int shares) {
    sum.clear();
    weight = 1f / shares;
    added = 0;
  }

  @Override
  public void accept(int first, float[] block, int length) {
    sum.get(first, sums, length);
    for (int i = 0; i < length; i++) {
      sums[i] += weight * block[i];
    }
    sum.put(first, sums, length);
    added = first + length;
  }

  /**
   * Ends a share.
   *
   * @param parameters of this share; only those are read that have not arrived in blocks
   */
  void endShare(FloatArray parameters) {
    while (added < sum.length()) {
      int length = Math.min(BLOCK, sum.length() - added);
      parameters.get(added, values, length);
      accept(added, values, length);
    }
    added = 0;
  }

  /** The mean once all shares have ended; not a copy. */
  FloatArray values() {
    return sum;
  }
}
