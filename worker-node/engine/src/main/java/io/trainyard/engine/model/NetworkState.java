package io.trainyard.engine.model;

import io.trainyard.engine.archive.FloatArray;

/**
 * Everything that learning changes in a network. The arrays are in DL4J's flat order.
 *
 * @param optimizerState the optimizer's moments; empty if not kept
 */
public record NetworkState(
    FloatArray parameters, FloatArray optimizerState, int iteration, int epoch) {

  /** Frees the memory of a copy at once if it is outside the heap. */
  public void release() {
    parameters.release();
    optimizerState.release();
  }
}
