package io.trainyard.engine.probe;

import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.engine.network.TensorShape;
import io.trainyard.simd.featuremap.ObserverLayer;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** Collects the mean, the deviation and the dead channels of a layer's outputs. Thread-safe. */
final class OutputSummary implements ObserverLayer.Observer {
  /** The mean and the deviation take about so many values of each item. */
  private static final int VALUES_PER_ITEM = 1024;

  /** With fewer values for each channel, too many healthy ones would be silent by chance. */
  private static final int MIN_VALUES_FOR_DEAD_SHARE = 16;

  private final int channels;
  private final int positions;
  private final LayerSpec.@Nullable Activation activation;
  private final BitSet alive = new BitSet();
  private int items;
  private long count;
  private double sum;
  private double squares;

  /**
   * @param activation the function that gave the outputs; null for none
   */
  OutputSummary(TensorShape shape, LayerSpec.@Nullable Activation activation) {
    this.channels = shape.channels();
    this.positions = (int) shape.positions();
    this.activation = activation;
  }

  @Override
  public synchronized void accept(float[] item, int channelStep, int positionStep) {
    int step = Math.max(1, Math.min(positions, channels * positions / VALUES_PER_ITEM));
    for (int position = items++ % step; position < positions; position += step) {
      add(item, position * positionStep, channelStep);
    }
    for (int channel = alive.nextClearBit(0);
        activation != null && channel < channels;
        channel = alive.nextClearBit(channel + 1)) {
      for (int position = 0; position < positions; position++) {
        if (!isFlat(activation, item[channel * channelStep + position * positionStep])) {
          alive.set(channel);
          break;
        }
      }
    }
  }

  private void add(float[] item, int first, int channelStep) {
    for (int channel = 0; channel < channels; channel++) {
      double value = item[first + channel * channelStep];
      sum += value;
      squares += value * value;
    }
    count += channels;
  }

  /** Returns whether the function's slope at this output is at most about 2 % of its largest. */
  private static boolean isFlat(LayerSpec.Activation activation, float output) {
    return switch (activation) {
      case RELU -> output <= 0;
      case GELU -> output <= 0 && output > -0.01;
      case TANH -> Math.abs(output) > 0.99;
      case SIGMOID -> Math.abs(2 * output - 1) > 0.99;
      case SELU -> output < -1.72;
    };
  }

  synchronized double mean() {
    return sum / count;
  }

  synchronized double deviation() {
    return Math.sqrt(Math.max(0, squares / count - mean() * mean()));
  }

  /** Returns NaN if there were too few items to tell. */
  synchronized double deadShare() {
    return (long) items * positions < MIN_VALUES_FOR_DEAD_SHARE
        ? Double.NaN
        : (channels - alive.cardinality()) / (double) channels;
  }
}
