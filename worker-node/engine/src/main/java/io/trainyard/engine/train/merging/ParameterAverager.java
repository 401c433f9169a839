package io.trainyard.engine.train.merging;

import static io.trainyard.engine.archive.FloatArray.BLOCK;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.train.parallel.HelperWorkers;

/**
 * Computes the weighted average of the {@link AveragedState} of a round's shards. Each shard is
 * added to one running sum as it arrives, so that no further copy is needed. Not thread-safe.
 *
 * <p>This takes the place of the allreduce of data-parallel training. It averages parameters once
 * in a round instead of gradients in every step, and only on the owner.
 */
public final class ParameterAverager implements HelperWorkers.ParameterSink {
  private final FloatArray sum;
  private final float[] sumBlock = new float[BLOCK];
  private final float[] valueBlock = new float[BLOCK];
  private float weight;
  private int addedCount;

  public ParameterAverager(int length) {
    this.sum = FloatArray.allocate(length);
  }

  public void reset() {
    sum.clear();
  }

  /** Starts to add a shard whose weight in the average is {@code fraction}. */
  public void startShard(double fraction) {
    weight = (float) fraction;
    addedCount = 0;
  }

  @Override
  public void accept(int offset, float[] block, int length) {
    sum.get(offset, sumBlock, length);
    for (int i = 0; i < length; i++) {
      sumBlock[i] += weight * block[i];
    }
    sum.put(offset, sumBlock, length);
    addedCount = offset + length;
  }

  /**
   * Adds the rest of the shard from this state: all floats that {@link #accept} has not received.
   */
  public void finishShard(AveragedState shardState) {
    while (addedCount < sum.length()) {
      int length = Math.min(BLOCK, sum.length() - addedCount);
      shardState.get(addedCount, valueBlock, length);
      accept(addedCount, valueBlock, length);
    }
  }

  /** Writes the average into a network, after all shards have been added. */
  public void writeTo(AveragedState network) {
    for (int from = 0; from < sum.length(); from += BLOCK) {
      int length = Math.min(BLOCK, sum.length() - from);
      sum.get(from, valueBlock, length);
      network.put(from, valueBlock, length);
    }
  }

  public void release() {
    sum.release();
  }
}
