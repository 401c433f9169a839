package io.trainyard.engine.model;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.dl4j.Dl4jModel;
import java.util.Arrays;
import org.bytedeco.javacpp.FloatPointer;
import org.jspecify.annotations.Nullable;
import org.nd4j.linalg.api.ndarray.INDArray;

/**
 * Holds the parameters of a network and its optimizer's state, each as one flat array. They are
 * views of DL4J's native arrays. A small network on the fast path moves both to the heap when the
 * optimizer's state is first needed, and DL4J's arrays are out of date from then on. Not
 * thread-safe.
 */
final class ParameterStore {
  /** With Adam's two moments, these parameters take 12 MB. */
  private static final int MAX_PARAMETERS_IN_HEAP = 1_000_000;

  private final Dl4jModel network;
  private final boolean movesToHeap;
  private FloatArray parameters;
  private @Nullable FloatArray optimizerState;

  /** If the network is not on the fast path, DL4J computes with its arrays, so they never move. */
  ParameterStore(Dl4jModel network, boolean fast) {
    this.network = network;
    this.movesToHeap = fast && network.model().numParams() <= MAX_PARAMETERS_IN_HEAP;
    this.parameters = of(network.model().params());
  }

  /**
   * Creates a store in the heap that has the network's parameters, followed by room for adapters.
   */
  ParameterStore(Dl4jModel network, int parameterCount, int momentCount) {
    this.network = network;
    this.movesToHeap = false;
    this.parameters =
        FloatArray.of(Arrays.copyOf(of(network.model().params()).toArray(), parameterCount));
    this.optimizerState = FloatArray.zeros(parameterCount * momentCount);
  }

  /** Returns the parameters. The first call of {@link #optimizerState} may move them. */
  FloatArray parameters() {
    checkNotReleased();
    return parameters;
  }

  /** Returns the optimizer's state, which the first call allocates. */
  FloatArray optimizerState() {
    checkNotReleased();
    if (optimizerState == null) {
      optimizerState = of(network.updater().getStateViewArray());
      if (movesToHeap) {
        optimizerState = FloatArray.of(optimizerState.toArray());
        parameters = FloatArray.of(parameters.toArray());
      }
    }
    return optimizerState;
  }

  /** This class keeps raw addresses, so ND4J cannot notice a use of freed memory. */
  private void checkNotReleased() {
    if (network.model().params().wasClosed()) {
      throw new IllegalStateException("the network was released");
    }
  }

  /** Returns a view of an ND4J row vector, which ND4J itself would copy float by float. */
  static FloatArray of(INDArray row) {
    if (row.offset() != 0 || row.data().length() != row.length()) {
      throw new IllegalStateException("DL4J keeps these numbers in a part of another array");
    }
    return FloatArray.at(new FloatPointer(row.data().pointer()), Math.toIntExact(row.length()));
  }
}
