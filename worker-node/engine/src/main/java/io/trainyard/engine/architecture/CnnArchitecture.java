package io.trainyard.engine.architecture;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.network.DescriptionBuilder;
import io.trainyard.engine.network.LayerTraining;
import java.util.List;
import java.util.Optional;

/**
 * A CNN: blocks of a 3x3 convolution without padding, ReLU and 2x2 max pooling, followed by dense
 * layers with ReLU. Its input is (batch, channel, height, width).
 *
 * @param filters the output channels of each convolution
 * @param units the size of each dense layer
 */
record CnnArchitecture(List<Integer> filters, List<Integer> units) implements NetworkArchitecture {
  @Override
  public InputFormat inputFormat() {
    return InputFormat.CHANNELS_FIRST;
  }

  @Override
  public Optional<ShapeObstacle> obstacle(ItemShape item) {
    return inputFormat().obstacle(item).or(() -> tooSmall(item));
  }

  private Optional<ShapeObstacle> tooSmall(ItemShape item) {
    int minSide = 1;
    for (int i = 0; i < filters.size(); i++) {
      minSide = 2 * minSide + 2;
    }
    if (item.length(0) >= minSide && item.length(1) >= minSide) {
      return Optional.empty();
    }
    String layers = HyperparameterCatalog.FILTERS.type().toText(filters);
    return Optional.of(
        ShapeObstacle.of(
            CodedReason.of(ReasonCode.MODEL_PICTURES_TOO_SMALL, layers, minSide), filters.size()));
  }

  @Override
  public void addHiddenLayers(DescriptionBuilder layers, ItemShape item) {
    for (int outChannels : filters) {
      layers.addAll(
          List.of(
              new LayerSpec.Conv(outChannels, 3, 1, 0),
              LayerSpec.Activation.RELU,
              new LayerSpec.Pool(true, 2, 2)));
    }
    MlpArchitecture.addDense(layers, units, LayerTraining.HE);
  }
}
