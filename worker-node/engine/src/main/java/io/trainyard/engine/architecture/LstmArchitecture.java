package io.trainyard.engine.architecture;

import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.network.DescriptionBuilder;
import java.util.List;

/**
 * Stacked LSTM layers that read an item row by row. The input is (batch, feature, time step), and
 * the output layer takes the last hidden state.
 *
 * @param units the hidden size of each layer
 */
record LstmArchitecture(List<Integer> units) implements NetworkArchitecture {
  @Override
  public InputFormat inputFormat() {
    return InputFormat.ROWS_AS_STEPS;
  }

  @Override
  public void addHiddenLayers(DescriptionBuilder layers, ItemShape item) {
    layers.addAll(units.stream().<LayerSpec>map(LayerSpec.Lstm::new).toList());
  }
}
