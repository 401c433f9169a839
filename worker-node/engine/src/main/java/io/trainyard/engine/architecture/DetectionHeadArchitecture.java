package io.trainyard.engine.architecture;

import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.network.DescriptionBuilder;
import java.util.List;

/**
 * The head of a detector: a 1x1 convolution that reduces the channels of the tokens, and residual
 * blocks that compare neighbours. Stored models depend on these layers.
 *
 * @param channels those of the first convolution, and then of each block
 */
record DetectionHeadArchitecture(List<Integer> channels) implements NetworkArchitecture {
  @Override
  public InputFormat inputFormat() {
    return InputFormat.TOKEN_MAP;
  }

  @Override
  public void addHiddenLayers(DescriptionBuilder layers, ItemShape item) {
    // The first batch norm also removes the offset and the scale of the stored bytes.
    layers.addAll(
        List.of(
            new LayerSpec.Conv(channels.get(0), 1, 1, 0),
            new LayerSpec.BatchNorm(),
            LayerSpec.Activation.RELU));
    for (int filters : channels.subList(1, channels.size())) {
      layers.add(
          new LayerSpec.Residual(
              List.of(new LayerSpec.Conv(filters, 3, 1, 1), new LayerSpec.BatchNorm())));
      layers.add(LayerSpec.Activation.RELU);
    }
  }
}
