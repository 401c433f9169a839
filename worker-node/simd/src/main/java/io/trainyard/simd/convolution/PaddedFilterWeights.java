package io.trainyard.simd.convolution;

import static io.trainyard.simd.convolution.Conv2dShape.KERNEL_SIZE;
import static io.trainyard.simd.convolution.WeightedPatches.STRIP;

import io.trainyard.simd.AlignedFloats;

/**
 * A number for each weight of a convolution, with those of each filter ordered like a patch of the
 * input. Rows are filled up to whole strips of {@link WeightedPatches}. Not thread-safe.
 */
final class PaddedFilterWeights {
  private final int row;
  private final int length;
  private final AlignedFloats numbers = new AlignedFloats();

  /** For each weight in the order of the parameters, its index in {@link #numbers}. */
  private final int[] indexes;

  private final int firstWeight;

  PaddedFilterWeights(Conv2dShape shape) {
    this.row = ((shape.patchRowSize() - 1) / STRIP + 1) * STRIP;
    this.length = shape.outChannels() * KERNEL_SIZE * row;
    this.indexes = new int[shape.outChannels() * shape.patchSize()];
    this.firstWeight = shape.firstWeight(0);
    int[] order = shape.weightOrder();
    for (int filter = 0; filter < shape.outChannels(); filter++) {
      for (int i = 0; i < order.length; i++) {
        indexes[filter * order.length + order[i]] =
            start(filter) + i / shape.patchRowSize() * row + i % shape.patchRowSize();
      }
    }
  }

  /** The distance between two rows. */
  int row() {
    return row;
  }

  void clear() {
    numbers.clear(length);
  }

  AlignedFloats numbers() {
    return numbers;
  }

  int start(int filter) {
    return filter * KERNEL_SIZE * row;
  }

  /** Takes the weights from the convolution's parameters, which start at an index. */
  void copyFrom(float[] parameters, int from) {
    clear();
    for (int i = 0; i < indexes.length; i++) {
      numbers.array[numbers.origin + indexes[i]] = parameters[from + firstWeight + i];
    }
  }

  /** The opposite of {@link #copyFrom}. */
  void copyTo(float[] parameters, int to) {
    for (int i = 0; i < indexes.length; i++) {
      parameters[to + firstWeight + i] = numbers.array[numbers.origin + indexes[i]];
    }
  }
}
