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
    int parameters = state.parameters().length();
    return (int) Math.min(maxLength(parameters), parameters + state.optimizerState().length());
  }

  /** How many a network with these parameters has at most. */
  public static long maxLength(long parameters) {
    return parameters <= RoundLength.LARGE_NETWORK_PARAMETERS ? 2 * parameters : parameters;
  }

  /** Copies numbers from a position on to the start of an array. */
  public void get(int from, float[] into, int length) {
    int parameters = state.parameters().length();
    if (from >= parameters) {
      state.optimizerState().get(from - parameters, into, length);
    } else if (from + length <= parameters) {
      state.parameters().get(from, into, length);
    } else {
      int first = parameters - from;
      state.optimizerState().get(0, into, length - first);
      System.arraycopy(into, 0, into, first, length - first);
      state.parameters().get(from, into, first);
    }
  }
}
