package io.trainyard.engine.kernel;

import java.util.Arrays;
import java.util.Objects;
import org.bytedeco.javacpp.IntPointer;
import org.jspecify.annotations.Nullable;
import org.nd4j.linalg.api.ndarray.INDArray;

/**
 * The forward and backward pass of a 2x2 max pooling with ReLU over planes: the channels of all
 * items. It reads floats as integers, because the bits of positive floats have the same order, and
 * those of negative floats are negative. Arrays are reused between passes. Not thread-safe.
 */
final class ReluPoolingPass {
  /** Planes are read in groups of about this length, which fit into the cache of a core. */
  private static final int GROUP_LENGTH = 1 << 15;

  private final long planes;
  private final int height;
  private final int width;
  private final int group;
  private final int pooledLength;
  private final int[] input;
  private final int[] output;
  private final int[] places;

  /** Only a network that learns needs them. */
  private @Nullable IntPointer allPlaces;

  ReluPoolingPass(long planes, int height, int width) {
    this.planes = planes;
    this.height = height;
    this.width = width;
    this.group = Math.max(1, GROUP_LENGTH / (height * width));
    this.pooledLength = (height / 2) * (width / 2);
    // The last number takes the errors that belong to no input.
    this.input = new int[group * height * width + 1];
    this.output = new int[group * pooledLength];
    this.places = new int[output.length];
  }

  /** Frees the native memory; this object cannot be used afterwards. */
  void release() {
    if (allPlaces != null) {
      allPlaces.deallocate();
    }
  }

  boolean fits(INDArray batch) {
    return batch.size(0) * batch.size(1) == planes
        && batch.size(2) == height
        && batch.size(3) == width;
  }

  /**
   * Computes the output from the input, both ordered by item, channel, row, column.
   *
   * @param training whether a backward pass follows
   */
  void forward(INDArray source, INDArray target, boolean training) {
    if (training && allPlaces == null) {
      allPlaces = new IntPointer(planes * pooledLength);
    }
    IntPointer from = bits(source);
    IntPointer to = bits(target);
    for (long first = 0; first < planes; first += group) {
      int count = (int) Math.min(group, planes - first);
      from.position(first * height * width).get(input, 0, count * height * width);
      for (int plane = 0; plane < count; plane++) {
        for (int row = 0; row < height / 2; row++) {
          poolRows((plane * height + 2 * row) * width, plane * pooledLength + row * (width / 2));
        }
      }
      to.position(first * pooledLength).put(output, 0, count * pooledLength);
      if (allPlaces != null) {
        allPlaces.position(first * pooledLength).put(places, 0, count * pooledLength);
      }
    }
  }

  /** Pools two rows and remembers where each maximum was; of equal ones, the first counts. */
  private void poolRows(int from, int to) {
    for (int i = 0; i < width / 2; i++) {
      int above = from + 2 * i;
      int below = above + width;
      int greatest =
          Math.max(
              Math.max(input[above], input[above + 1]), Math.max(input[below], input[below + 1]));
      int place = input[below] == greatest ? below : below + 1;
      place = input[above + 1] == greatest ? above + 1 : place;
      place = input[above] == greatest ? above : place;
      output[to + i] = Math.max(0, greatest);
      places[to + i] = greatest > 0 ? place : input.length - 1;
    }
  }

  /** Computes the input's error from the output's after a forward pass. */
  void backward(INDArray outputError, INDArray inputError) {
    IntPointer maxima = Objects.requireNonNull(allPlaces, "no forward pass of a training");
    IntPointer from = bits(outputError);
    IntPointer to = bits(inputError);
    for (long first = 0; first < planes; first += group) {
      int count = (int) Math.min(group, planes - first);
      from.position(first * pooledLength).get(output, 0, count * pooledLength);
      maxima.position(first * pooledLength).get(places, 0, count * pooledLength);
      Arrays.fill(input, 0);
      for (int i = 0; i < count * pooledLength; i++) {
        input[places[i]] = output[i];
      }
      to.position(first * height * width).put(input, 0, count * height * width);
    }
  }

  private static IntPointer bits(INDArray array) {
    return new IntPointer(array.data().addressPointer());
  }
}
