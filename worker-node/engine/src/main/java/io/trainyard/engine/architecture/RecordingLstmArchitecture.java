package io.trainyard.engine.architecture;

import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.network.DescriptionBuilder;
import io.trainyard.engine.network.LayerTraining;
import io.trainyard.engine.targets.Target;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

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

  /** A 1D convolution without padding, for an input of so many steps. */
  private record Convolution(int steps, int filters, int stride) {
    /** The kernel is wide enough that neighbouring outputs share half of their input. */
    int kernelSize() {
      return Math.min(steps / 3, Math.max(MIN_KERNEL_SIZE, 2 * stride + 1));
    }

    int outputSteps() {
      return (steps - kernelSize()) / stride + 1;
    }
  }

  @Override
  public InputFormat inputFormat() {
    return InputFormat.CHANNELS_BY_STEPS;
  }

  @Override
  public void addFrontLayers(DescriptionBuilder layers, ItemShape item) {
    for (Convolution convolution : convolutions(item)) {
      layers.add(
          new LayerSpec.Conv(
              convolution.filters(), convolution.kernelSize(), convolution.stride(), 0),
          LayerTraining.HE);
      layers.add(LayerSpec.Activation.RELU);
    }
  }

  @Override
  public void addHiddenLayers(DescriptionBuilder layers, ItemShape item) {
    layers.addAll(
        Stream.<LayerSpec>concat(
                units.stream().map(LayerSpec.Lstm::new), Stream.of(new LayerSpec.GlobalPool(true)))
            .toList());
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
        new Convolution(item.length(1), FIRST_FILTERS, stride(Math.sqrt(downsampling)));
    return List.of(
        first,
        new Convolution(
            first.outputSteps(), SECOND_FILTERS, stride(downsampling / first.stride())));
  }

  private static int stride(double wanted) {
    return (int) Math.max(1, Math.round(wanted));
  }
}
