package io.trainyard.engine.model;

import io.trainyard.engine.archive.FloatArray;

/**
 * Everything that training changes in a network. The arrays are in DL4J's flat order.
 *
 * @param optimizerState Adam's moments or SGD's momentum; empty if it was not stored
 */
public record NetworkState(
    FloatArray parameters, FloatArray optimizerState, int iteration, int epoch) {

  /** Frees the memory of a copy at once if it is outside the heap. */
  public void release() {
    parameters.release();
    optimizerState.release();
  }
}
