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
final class NetworkNumbers {
  /** 12 MB with Adam's moments. */
  private static final int MAX_PARAMETERS_IN_HEAP = 1_000_000;

  private final MultiLayerNetwork network;
  private final boolean moves;
  private FloatArray parameters;
  private @Nullable FloatArray state;

  /**
   * @param fast false if DL4J computes with the numbers
   */
  NetworkNumbers(MultiLayerNetwork network, boolean fast) {
    this.network = network;
    this.moves = fast && network.numParams() <= MAX_PARAMETERS_IN_HEAP;
    this.parameters = of(network.params());
  }

  /** Numbers in the heap that begin with those of the network, and go beyond them. */
  NetworkNumbers(MultiLayerNetwork network, int count, int moments) {
    this.network = network;
    this.moves = false;
    this.parameters = FloatArray.of(Arrays.copyOf(of(network.params()).toArray(), count));
    this.state = FloatArray.zeros(count * moments);
  }

  /** Valid until the first call of {@link #state}. */
  FloatArray parameters() {
    checkNotReleased();
    return parameters;
  }

  /** The first call allocates it. */
  FloatArray state() {
    checkNotReleased();
    if (state == null) {
      state = of(network.getUpdater().getStateViewArray());
      if (moves) {
        state = FloatArray.of(state.toArray());
        parameters = FloatArray.of(parameters.toArray());
      }
    }
    return state;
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
