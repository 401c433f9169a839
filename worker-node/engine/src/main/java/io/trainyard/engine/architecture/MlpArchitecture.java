package io.trainyard.engine.architecture;

import io.trainyard.data.item.ItemShape;
import io.trainyard.simd.SimdNetworkBuilder;
import java.util.List;
import org.deeplearning4j.nn.weights.WeightInit;

/**
 * A multilayer perceptron: dense layers with ReLU on a (batch, feature) input.
 *
 * @param units the size of each hidden layer
 */
record MlpArchitecture(List<Integer> units) implements DenseArchitecture {

  @Override
  public long parameterCount(ItemShape item, int outputSize) {
    return parameterCount(item.size(), units, outputSize);
  }

  /** Counts the weights and biases of the dense layers and of the output layer. */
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
   * For tables, the first layer has Xavier initialisation. He initialisation (DL4J's RELU) gives
   * large weights to few inputs, and the network would then fit noise between the rows.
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
