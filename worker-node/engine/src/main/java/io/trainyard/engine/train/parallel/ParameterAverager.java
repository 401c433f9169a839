package io.trainyard.engine.train.parallel;

import static io.trainyard.engine.archive.FloatArray.BLOCK;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.NetworkState;

/**
 * Averages the {@link AveragedState} of a round's shares in one array, as they arrive. Not
 * thread-safe.
 */
final class ParameterAverager implements HelperWorkers.ParameterSink {
  private final FloatArray sum;
  private final float[] sums = new float[BLOCK];
  private final float[] values = new float[BLOCK];
  private float weight;
  private int added;

  ParameterAverager(int length) {
    this.sum = FloatArray.allocate(length);
  }

  void reset() {
    sum.clear();
  }

  void startShard(double fraction) {
    weight = (float) fraction;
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
   * @param share only those of its numbers are read that have not arrived in blocks
   */
  void finishShard(NetworkState share) {
    AveragedState numbers = new AveragedState(share);
    while (added < sum.length()) {
      int length = Math.min(BLOCK, sum.length() - added);
      numbers.get(added, values, length);
      accept(added, values, length);
    }
  }

  /** Replaces the numbers of a network by the mean, once all shares have ended. */
  void writeTo(NetworkState network) {
    int parameters = network.parameters().length();
    copy(0, network.parameters(), parameters);
    copy(parameters, network.optimizerState(), sum.length() - parameters);
  }

  private void copy(int from, FloatArray destination, int count) {
    for (int done = 0; done < count; done += BLOCK) {
      int length = Math.min(BLOCK, count - done);
      sum.get(from + done, values, length);
      destination.put(done, values, length);
    }
  }

  void release() {
    sum.release();
  }
}
