package io.trainyard.engine.train.merging;

import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.train.parallel.RoundLength;
import io.trainyard.simd.optimizer.OptimizerStep;
import java.nio.FloatBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * The part of a network's state that a round averages, as one sequence of floats: the parameters,
 * followed by the optimizer's momentum (Adam's first moment).
 *
 * <p>The momentum still holds most of the last ten gradients, so without it the helpers' items
 * would count less than the owner's. Large networks leave it out: they lack the memory, and their
 * rounds are longer. Adam's second moment is similar in all shards and need not be averaged.
 *
 * <p>The momentum is in the order of the parameters, and is 0 for those that are not trained. The
 * optimizer's state has another order: each group's first moments are followed by its second ones.
 */
public record AveragedState(NetworkState state, List<OptimizerStep.Group> groups) {
  /** Copies {@code count} floats between a buffer of the state and a block. */
  @FunctionalInterface
  private interface Copy {
    void apply(FloatBuffer buffer, int index, int blockIndex, int count);
  }

  public static int length(NetworkState state) {
    int parameterCount = state.parameters().length();
    return state.optimizerState().length() == 0 ? parameterCount : (int) maxLength(parameterCount);
  }

  /** Returns the largest possible {@link #length} for a network with this many parameters. */
  public static long maxLength(long parameterCount) {
    return parameterCount <= RoundLength.LARGE_NETWORK_PARAMETERS
        ? 2 * parameterCount
        : parameterCount;
  }

  /** Copies {@code length} floats, starting at {@code from}, to the start of the block. */
  public void get(int from, float[] block, int length) {
    Arrays.fill(block, 0, length, 0);
    copy(from, length, (buffer, index, at, count) -> buffer.get(index, block, at, count));
  }

  /**
   * Copies the first {@code length} floats of the block into the state, starting at {@code from}.
   */
  void put(int from, float[] block, int length) {
    copy(from, length, (buffer, index, at, count) -> buffer.put(index, block, at, count));
  }

  /** Scales the change of the trained parameters. Running statistics keep their average. */
  public void scaleChangeSince(NetworkState start, float factor) {
    FloatBuffer before = start.parameters().buffer();
    FloatBuffer now = state.parameters().buffer();
    for (OptimizerStep.Group group : groups) {
      for (int i = group.first(); i < group.end(); i++) {
        now.put(i, before.get(i) + factor * (now.get(i) - before.get(i)));
      }
    }
  }

  private void copy(int from, int length, Copy copy) {
    int parameterCount = state.parameters().length();
    if (from < parameterCount) {
      copy.apply(state.parameters().buffer(), from, 0, Math.min(length, parameterCount - from));
    }
    int trainedCount = groups.stream().mapToInt(OptimizerStep.Group::size).sum();
    int momentCount = state.optimizerState().length() / trainedCount;
    int blockStart = from - parameterCount;
    for (OptimizerStep.Group group : groups) {
      int first = Math.max(group.first(), blockStart);
      int end = Math.min(group.end(), blockStart + length);
      if (first < end) {
        int index = group.firstMomentOf(first, momentCount);
        copy.apply(state.optimizerState().buffer(), index, first - blockStart, end - first);
      }
    }
  }
}
