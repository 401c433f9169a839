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

/** Convolutions of 3x3 pixels, each followed by 2x2 pooling, and then dense layers. */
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
    int side = 1;
    for (int i = 0; i < filters.size(); i++) {
      side = 2 * side + 2;
    }
    if (item.length(0) >= side && item.length(1) >= side) {
      return Optional.empty();
    }
    String layers = HyperparameterCatalog.FILTERS.type().toText(filters);
    return Optional.of(
        ShapeObstacle.of(
            CodedReason.of(ReasonCode.MODEL_PICTURES_TOO_SMALL, layers, side), filters.size()));
  }

  @Override
  public long parameterCount(ItemShape item, int outputs) {
    return count(item, outputs, false);
  }

  @Override
  public long multiplyAdds(ItemShape item, int outputs) {
    return count(item, outputs, true);
  }

  private long count(ItemShape item, int outputs, boolean atEachPixel) {
    long sum = 0;
    long channels = inputFormat().shape(item).get(0);
    long rows = item.length(0);
    long columns = item.length(1);
    for (int size : filters) {
      sum += (9 * channels + 1) * size * (atEachPixel ? (rows - 2) * (columns - 2) : 1);
      channels = size;
      rows = (rows - 2) / 2;
      columns = (columns - 2) / 2;
    }
    return sum + MlpArchitecture.parameters(channels * rows * columns, units, outputs);
  }

  @Override
  public void addTo(HiddenLayers layers, ItemShape item) {
    int[] two = {2, 2};
    for (int size : filters) {
      layers.add(layers.decaying(new ConvolutionLayer.Builder(3, 3)).nOut(size).build());
      layers.add(new SubsamplingLayer.Builder(SubsamplingLayer.PoolingType.MAX, two, two).build());
    }
    layers.addDense(units, WeightInit.RELU);
  }
}
