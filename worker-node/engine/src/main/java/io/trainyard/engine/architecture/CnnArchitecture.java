package io.trainyard.engine.architecture;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.data.item.ItemShape;
import java.util.List;
import java.util.Optional;
import org.deeplearning4j.nn.conf.layers.ConvolutionLayer;
import org.deeplearning4j.nn.conf.layers.SubsamplingLayer;
import org.deeplearning4j.nn.weights.WeightInit;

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
  public long parameterCount(ItemShape item, int outputSize) {
    return count(item, outputSize, false);
  }

  @Override
  public long multiplyAdds(ItemShape item, int outputSize) {
    return count(item, outputSize, true);
  }

  private long count(ItemShape item, int outputSize, boolean perPosition) {
    long sum = 0;
    long inChannels = inputFormat().shape(item).get(0);
    long height = item.length(0);
    long width = item.length(1);
    for (int outChannels : filters) {
      sum += (9 * inChannels + 1) * outChannels * (perPosition ? (height - 2) * (width - 2) : 1);
      inChannels = outChannels;
      height = (height - 2) / 2;
      width = (width - 2) / 2;
    }
    return sum + MlpArchitecture.parameterCount(inChannels * height * width, units, outputSize);
  }

  @Override
  public void addTo(HiddenLayers layers, ItemShape item) {
    int[] poolSize = {2, 2};
    for (int outChannels : filters) {
      layers.add(
          layers.withWeightDecay(new ConvolutionLayer.Builder(3, 3)).nOut(outChannels).build());
      layers.add(
          new SubsamplingLayer.Builder(SubsamplingLayer.PoolingType.MAX, poolSize, poolSize)
              .build());
    }
    layers.addDense(units, WeightInit.RELU);
  }
}
