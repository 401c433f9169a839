package io.trainyard.engine.train.parallel;

import io.trainyard.engine.model.NetworkState;

/**
 * What the shares of a round average: the parameters, and after them the optimizer's momentum. Most
 * of the last ten gradients is still in the momentum, so without it the helpers' items would count
 * less than the owner's. Large networks lack the memory for it, and have longer rounds. Adam's mean
 * squares are alike in all shares.
 */
public record AveragedState(NetworkState state) {
  public int length() {
    int parameterCount = state.parameters().length();
    return (int)
        Math.min(maxLength(parameterCount), parameterCount + state.optimizerState().length());
  }

  /** How many a network with these parameters has at most. */
  public static long maxLength(long parameterCount) {
    return parameterCount <= RoundLength.LARGE_NETWORK_PARAMETERS
        ? 2 * parameterCount
        : parameterCount;
  }

  /** Copies numbers from a position on to the start of an array. */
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
