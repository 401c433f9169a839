package io.trainyard.engine.architecture;

import io.trainyard.data.item.ItemShape;
import io.trainyard.simd.SimdNetworkBuilder;
import java.util.List;
import org.deeplearning4j.nn.weights.WeightInit;

/** Dense layers. */
record MlpArchitecture(List<Integer> units) implements DenseArchitecture {

  @Override
  public long parameterCount(ItemShape item, int outputs) {
    return parameters(item.size(), units, outputs);
  }

  /** The parameters of dense layers and an output layer after this number of inputs. */
  static long parameters(long inputs, List<Integer> units, int outputs) {
    long sum = 0;
    long before = inputs;
    for (int size : units) {
      sum += (before + 1) * size;
      before = size;
    }
    return sum + (before + 1) * outputs;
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
