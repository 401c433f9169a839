package io.trainyard.engine.architecture;

import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.network.DescriptionBuilder;
import io.trainyard.engine.network.LayerTraining;
import java.util.List;

/**
 * A multilayer perceptron: dense layers with ReLU on a (batch, feature) input.
 *
 * @param units the size of each hidden layer
 */
record MlpArchitecture(List<Integer> units) implements NetworkArchitecture {
  @Override
  public InputFormat inputFormat() {
    return InputFormat.FLAT;
  }

  /**
   * For tables, the first layer has Xavier initialisation. He initialisation gives large weights to
   * few inputs, and the network would then fit noise between the rows.
   */
  @Override
  public void addHiddenLayers(DescriptionBuilder layers, ItemShape item) {
    addDense(layers, units, item.rank() == 1 ? LayerTraining.XAVIER : LayerTraining.HE);
  }

  static void addDense(DescriptionBuilder layers, List<Integer> units, LayerTraining ofFirst) {
    for (int i = 0; i < units.size(); i++) {
      layers.add(new LayerSpec.Dense(units.get(i)), i == 0 ? ofFirst : LayerTraining.HE);
      layers.add(LayerSpec.Activation.RELU);
    }
  }
}
