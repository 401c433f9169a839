package io.trainyard.engine.train.parallel;

import io.trainyard.engine.model.NetworkState;

/**
 * The part of a network's state that a round averages, as one sequence of floats: the parameters,
 * followed by the optimizer's momentum (Adam's first moment).
 *
 * <p>The momentum still holds most of the last ten gradients, so without it the helpers' items
 * would count less than the owner's. Large networks leave it out: they lack the memory, and their
 * rounds are longer. Adam's second moment is similar in all shards and need not be averaged.
 * Adaptive helpers keep their whole optimizer state, so only their parameters are averaged.
 *
 * <p>The momentum is taken to be the first half of Adam's state, which is exact for one parameter
 * group. With several, as in the networks for tables, that half has both moments of the first
 * groups, and neither moment of the last ones.
 */
public record AveragedState(NetworkState state) {
  public int length() {
    int parameterCount = state.parameters().length();
    return (int)
        Math.min(maxLength(parameterCount), parameterCount + state.optimizerState().length());
  }

  /** Returns the largest possible {@link #length} for a network with this many parameters. */
  public static long maxLength(long parameterCount) {
    return parameterCount <= RoundLength.LARGE_NETWORK_PARAMETERS
        ? 2 * parameterCount
        : parameterCount;
  }

  /** Copies {@code length} floats, starting at {@code from}, to the start of the destination. */
  public void get(int from, float[] destination, int length) {
    int parameterCount = state.parameters().length();
    if (from >= parameterCount) {
      state.optimizerState().get(from - parameterCount, destination, length);
    } else if (from + length <= parameterCount) {
      state.parameters().get(from, destination, length);
    } else {
      int fromParameters = parameterCount - from;
      state.optimizerState().get(0, destination, length - fromParameters);
      System.arraycopy(destination, 0, destination, fromParameters, length - fromParameters);
      state.parameters().get(from, destination, fromParameters);
    }
  }
}
