package io.trainyard.engine.architecture;

import io.trainyard.data.item.ItemShape;
import io.trainyard.simd.SimdNetworkBuilder;

/** The architecture of an MLP, whose layers can also be built without DL4J. */
public interface DenseArchitecture extends NetworkArchitecture {
  /**
   * Adds the layers of {@link #addTo} to the fast path, without dropout. {@code HeapModelTest}
   * checks that both give the same outputs.
   */
  void addForPrediction(SimdNetworkBuilder layers, ItemShape item);

  @Override
  default InputFormat inputFormat() {
    return InputFormat.FLAT;
  }

  @Override
  default int iterationsPerRound() {
    return 50;
  }
}
