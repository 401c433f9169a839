package io.trainyard.engine.architecture;

import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.targets.Target;
import java.util.List;
import java.util.Random;
import org.deeplearning4j.nn.conf.ConvolutionMode;
import org.deeplearning4j.nn.conf.layers.Convolution1DLayer;
import org.deeplearning4j.nn.conf.layers.GlobalPoolingLayer;
import org.deeplearning4j.nn.conf.layers.PoolingType;

/**
 * The LSTM for recordings, whose input is (batch, channel, time step). Two strided convolutions
 * shorten a recording to a few dozen steps, LSTM layers read these, and their hidden states are
 * max-pooled over time. Stored models depend on the sizes of these layers.
 */
record RecordingLstmArchitecture(List<Integer> units) implements NetworkArchitecture {
  private static final int FIRST_FILTERS = 32;
  private static final int SECOND_FILTERS = 64;
  private static final int MIN_KERNEL_SIZE = 9;

  /** The LSTM sees about this many time steps, unless the recordings are shorter. */
  private static final double TARGET_STEPS = 32;

  /** A 1D convolution without padding, for an input of (inChannels, steps). */
  private record Convolution(int inChannels, int steps, int filters, int stride) {
    /** The kernel is wide enough that neighbouring outputs share half of their input. */
    int kernelSize() {
      return Math.min(steps / 3, Math.max(MIN_KERNEL_SIZE, 2 * stride + 1));
    }

    int outputSteps() {
      return (steps - kernelSize()) / stride + 1;
    }

    long parameters() {
      return ((long) inChannels * kernelSize() + 1) * filters;
    }
  }

  @Override
  public InputFormat inputFormat() {
    return InputFormat.CHANNELS_BY_STEPS;
  }

  @Override
  public long parameterCount(ItemShape item, int outputSize) {
    return convolutions(item).stream().mapToLong(Convolution::parameters).sum()
        + LstmArchitecture.parameterCount(SECOND_FILTERS, units, outputSize);
  }

  @Override
  public long multiplyAdds(ItemShape item, int outputSize) {
    List<Convolution> both = convolutions(item);
    return both.stream()
            .mapToLong(convolution -> convolution.parameters() * convolution.outputSteps())
            .sum()
        + LstmArchitecture.parameterCount(SECOND_FILTERS, units, outputSize)
            * both.get(1).outputSteps();
  }

  @Override
  public void addTo(HiddenLayers layers, ItemShape item) {
    for (Convolution convolution : convolutions(item)) {
      layers.add(
          layers
              .withWeightDecay(
                  new Convolution1DLayer.Builder(convolution.kernelSize(), convolution.stride()))
              .convolutionMode(ConvolutionMode.Truncate)
              .nOut(convolution.filters())
              .build());
    }
    units.forEach(size -> layers.add(LstmArchitecture.layer(layers, size)));
    layers.add(new GlobalPoolingLayer.Builder(PoolingType.MAX).build());
  }

  @Override
  public float labelSmoothing() {
    return 0.1f;
  }

  @Override
  public boolean initsFromData() {
    return true;
  }

  @Override
  public float[] initialParameters(Batch sample, ItemShape item, Target target, long seed) {
    return new FilterInitializer(item, convolutions(item).get(0).kernelSize(), new Random(seed))
        .parameters(sample, FIRST_FILTERS);
  }

  private static List<Convolution> convolutions(ItemShape item) {
    double downsampling = item.length(1) / TARGET_STEPS;
    Convolution first =
        new Convolution(
            item.length(0), item.length(1), FIRST_FILTERS, stride(Math.sqrt(downsampling)));
    return List.of(
        first,
        new Convolution(
            FIRST_FILTERS,
            first.outputSteps(),
            SECOND_FILTERS,
            stride(downsampling / first.stride())));
  }

  private static int stride(double wanted) {
    return (int) Math.max(1, Math.round(wanted));
  }
}
