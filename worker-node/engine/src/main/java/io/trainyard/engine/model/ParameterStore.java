package io.trainyard.engine.model;

import io.trainyard.engine.archive.FloatArray;
import java.util.Arrays;
import org.bytedeco.javacpp.FloatPointer;
import org.deeplearning4j.nn.multilayer.MultiLayerNetwork;
import org.jspecify.annotations.Nullable;
import org.nd4j.linalg.api.ndarray.INDArray;

/**
 * The live parameters of a network and the state of its optimizer. They are in DL4J's native
 * arrays, unless a small network learns on the fast path. Its numbers move to the heap when the
 * optimizer's state is first needed, and DL4J's arrays are out of date from then on. Not
 * thread-safe.
 */
final class ParameterStore {
  /** 12 MB with Adam's moments. */
  private static final int MAX_PARAMETERS_IN_HEAP = 1_000_000;

  private final MultiLayerNetwork network;
  private final boolean movesToHeap;
  private FloatArray parameters;
  private @Nullable FloatArray optimizerState;

  /**
   * @param fast false if DL4J computes with the numbers
   */
  ParameterStore(MultiLayerNetwork network, boolean fast) {
    this.network = network;
    this.movesToHeap = fast && network.numParams() <= MAX_PARAMETERS_IN_HEAP;
    this.parameters = of(network.params());
  }

  /** Numbers in the heap that begin with those of the network, and go beyond them. */
  ParameterStore(MultiLayerNetwork network, int parameterCount, int momentCount) {
    this.network = network;
    this.movesToHeap = false;
    this.parameters = FloatArray.of(Arrays.copyOf(of(network.params()).toArray(), parameterCount));
    this.optimizerState = FloatArray.zeros(parameterCount * momentCount);
  }

  /** Valid until the first call of {@link #optimizerState}. */
  FloatArray parameters() {
    checkNotReleased();
    return parameters;
  }

  /** The first call allocates it. */
  FloatArray optimizerState() {
    checkNotReleased();
    if (optimizerState == null) {
      optimizerState = of(network.getUpdater().getStateViewArray());
      if (movesToHeap) {
        optimizerState = FloatArray.of(optimizerState.toArray());
        parameters = FloatArray.of(parameters.toArray());
      }
    }
    return optimizerState;
  }

  /** The addresses are kept here, so ND4J cannot notice a use of freed memory. */
  private void checkNotReleased() {
    if (network.params().wasClosed()) {
      throw new IllegalStateException("the network was released");
    }
  }

  /** The numbers of a row where they are; ND4J would copy them number by number. */
  static FloatArray of(INDArray row) {
    if (row.offset() != 0 || row.data().length() != row.length()) {
      throw new IllegalStateException("DL4J keeps these numbers in a part of another array");
    }
    return FloatArray.at(new FloatPointer(row.data().pointer()), Math.toIntExact(row.length()));
  }
}
