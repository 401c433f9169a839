package io.trainyard.engine.architecture;

import io.trainyard.data.item.ItemShape;
import io.trainyard.simd.SimdNetworkBuilder;
import java.util.List;
import org.deeplearning4j.nn.weights.WeightInit;

/** Dense layers. */
record MlpArchitecture(List<Integer> units) implements DenseArchitecture {

  @Override
  public long parameterCount(ItemShape item, int outputSize) {
    return parameterCount(item.size(), units, outputSize);
  }

  /** The parameters of dense layers and an output layer after this number of inputs. */
  static long parameterCount(long inputSize, List<Integer> units, int outputSize) {
    long sum = 0;
    long layerInputSize = inputSize;
    for (int size : units) {
      sum += (layerInputSize + 1) * size;
      layerInputSize = size;
    }
    return sum + (layerInputSize + 1) * outputSize;
  }

  /**
   * For tables, the first layer starts with Xavier weights: RELU's grow as the number of inputs
   * falls, and with a few columns the network would fit noise between the rows.
   */
  @Override
  public void addTo(HiddenLayers layers, ItemShape item) {
    layers.addDense(units, item.rank() == 1 ? WeightInit.XAVIER : WeightInit.RELU);
  }

  @Override
  public void addForPrediction(SimdNetworkBuilder layers, ItemShape item) {
    units.forEach(size -> layers.addDense(size, true));
  }
}
