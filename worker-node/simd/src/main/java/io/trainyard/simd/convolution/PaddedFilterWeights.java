package io.trainyard.simd.convolution;

import static io.trainyard.simd.convolution.Conv2dShape.KERNEL_SIZE;
import static io.trainyard.simd.convolution.WeightedPatches.STRIP;

import io.trainyard.simd.AlignedFloats;

/**
 * The weight of a convolution, or its gradient, in the order of the input's patches: (outChannels,
 * 3, 3 * inChannels). Rows are padded to whole strips of {@link WeightedPatches}. Not thread-safe.
 */
final class PaddedFilterWeights {
  private final int rowStride;
  private final int length;
  private final AlignedFloats values = new AlignedFloats();

  /** For each weight in the order of the parameters, its index in {@link #values}. */
  private final int[] indexes;

  private final int firstWeight;

  PaddedFilterWeights(Conv2dShape shape) {
    this.rowStride = ((shape.patchRowSize() - 1) / STRIP + 1) * STRIP;
    this.length = shape.outChannels() * KERNEL_SIZE * rowStride;
    this.indexes = new int[shape.outChannels() * shape.patchSize()];
    this.firstWeight = shape.firstWeight(0);
    int[] order = shape.weightOrder();
    for (int filter = 0; filter < shape.outChannels(); filter++) {
      for (int i = 0; i < order.length; i++) {
        indexes[filter * order.length + order[i]] =
            start(filter) + i / shape.patchRowSize() * rowStride + i % shape.patchRowSize();
      }
    }
  }

  int rowStride() {
    return rowStride;
  }

  void clear() {
    values.clear(length);
  }

  AlignedFloats values() {
    return values;
  }

  int start(int filter) {
    return filter * KERNEL_SIZE * rowStride;
  }

  /** Reads the weight from a convolution's parameters, which start at index {@code from}. */
  void copyFrom(float[] parameters, int from) {
    clear();
    for (int i = 0; i < indexes.length; i++) {
      values.array[values.origin + indexes[i]] = parameters[from + firstWeight + i];
    }
  }

  /** Writes the weight to a convolution's parameters, which start at index {@code to}. */
  void copyTo(float[] parameters, int to) {
    for (int i = 0; i < indexes.length; i++) {
      parameters[to + firstWeight + i] = values.array[values.origin + indexes[i]];
    }
  }
}
