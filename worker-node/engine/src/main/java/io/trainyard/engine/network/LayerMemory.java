package io.trainyard.engine.network;

import io.trainyard.contract.internal.layers.LayerFault;
import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.simd.featuremap.FeatureMap;
import java.util.Objects;

/**
 * Estimates the heap in which the fast path trains a user's own layers. The estimate decides how
 * many items share the statistics of batch norm, so it must not depend on the computer.
 */
public final class LayerMemory {
  /** This is 256 MB of a worker's smallest heap. Winograd's algorithm may take 64 MB more. */
  private static final long MAX_FLOATS = 64 << 20;

  private static final int MIN_ITEMS = 4;

  /** Statistics of so many items are as good as those of a whole batch (Hoffer et al., 2017). */
  private static final int MAX_NORMALIZED_ITEMS = 32;

  /** An LSTM keeps its gates, their gradients and its states for each step. */
  private static final int LSTM_FLOATS_PER_UNIT = 12;

  /** A convolution keeps its weights in two orders, and their gradient. */
  private static final int COPIES_OF_FILTERS = 3;

  /** A small convolution keeps its gradient once for each of several threads, in at most 4 MB. */
  private static final long MAX_FLOATS_OF_THREADS = 1 << 20;

  private static final int MAX_COPIES_OF_THREADS = 64;
  private static final long DENSE_BLOCK_FLOATS = 200_000;
  private static final int FLOATS_PER_MEGABYTE = (1 << 20) / Float.BYTES;

  private LayerMemory() {}

  /**
   * Throws the {@link LayerFault} of the first layer at which the parameters or the memory exceed a
   * worker's.
   */
  public static void check(NetworkDescription network, long maxParameters) {
    long parameters = 0;
    long floats = 0;
    int number = 0;
    for (NetworkLayer layer : network.allLayers().toList()) {
      number = layer.isOutput() ? number + 1 : Objects.requireNonNullElse(layer.number(), number);
      String text = layer.isOutput() ? layer.name() : layer.spec().text();
      parameters += layer.parameterCount();
      floats += sharedFloats(layer) + MIN_ITEMS * itemFloats(layer);
      if (parameters > maxParameters) {
        throw LayerFault.TOO_MANY_PARAMETERS.at(number, text, parameters, maxParameters);
      } else if (floats > MAX_FLOATS) {
        throw LayerFault.TOO_MUCH_MEMORY.at(
            number, text, floats / FLOATS_PER_MEGABYTE + 1, MAX_FLOATS / FLOATS_PER_MEGABYTE);
      }
    }
  }

  /**
   * Returns the most items that share the statistics of batch norm: 32, or fewer for large
   * pictures.
   */
  public static int normalizedItems(NetworkDescription network) {
    long free = MAX_FLOATS - network.allLayers().mapToLong(LayerMemory::sharedFloats).sum();
    long fitting = free / itemFloats(network);
    return (int) Long.highestOneBit(Math.max(MIN_ITEMS, Math.min(MAX_NORMALIZED_ITEMS, fitting)));
  }

  /** Returns the floats of the activations and gradients that training keeps for one item. */
  public static long itemFloats(NetworkDescription network) {
    return network.allLayers().mapToLong(LayerMemory::itemFloats).sum();
  }

  /** A layer keeps its output and the gradient of its input. The layer before a ReLU applies it. */
  private static long itemFloats(NetworkLayer layer) {
    if (layer.spec() instanceof LayerSpec.Lstm lstm) {
      return (long) LSTM_FLOATS_PER_UNIT * lstm.units() * layer.input().steps()
          + 2 * layer.input().size();
    }
    return layer.spec() == LayerSpec.Activation.RELU
        ? 0
        : padded(layer.input()) + padded(layer.output());
  }

  private static long sharedFloats(NetworkLayer layer) {
    long parameters = layer.parameterCount();
    if (layer.spec() instanceof LayerSpec.Dense) {
      return DENSE_BLOCK_FLOATS;
    }
    boolean small = layer.convolution().isPresent() && parameters < MAX_FLOATS_OF_THREADS / 4;
    return COPIES_OF_FILTERS * parameters
        + (small ? Math.min(MAX_FLOATS_OF_THREADS, MAX_COPIES_OF_THREADS * parameters) : 0);
  }

  private static long padded(TensorShape shape) {
    return shape.positions()
        * ((shape.channels() + FeatureMap.BLOCK - 1L) / FeatureMap.BLOCK * FeatureMap.BLOCK);
  }
}
