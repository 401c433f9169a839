package io.trainyard.simd.featuremap.convolution;

import io.trainyard.simd.featuremap.FeatureMap;
import java.util.Arrays;

/**
 * For some pooling windows and each filter: the patch of the input that gave the maximum, and its
 * gradient. Gradients of zero are left out.
 */
final class Maxima {
  /** The patches of so many windows fit into the processor's first cache. */
  static final int MAX_WINDOWS = 64;

  /** The spare block keeps the filters from competing for the same sets of the cache. */
  static final int FILTER_STRIDE = MAX_WINDOWS + FeatureMap.BLOCK;

  // The kernels read these directly, because a call would cost them their registers.
  int[] patches = {};
  float[] gradients = {};
  int[] counts = {};

  /** The distance between the rows of a patch. */
  int rowSize;

  void clear(int filters, int newRowSize) {
    if (counts.length < filters) {
      patches = new int[filters * FILTER_STRIDE];
      gradients = new float[filters * FILTER_STRIDE];
      counts = new int[filters];
    }
    Arrays.fill(counts, 0);
    rowSize = newRowSize;
  }

  /**
   * Adds one window, whose filters begin at an index of both arrays.
   *
   * @param patch the first patch of the window
   * @param offsets the distance from there to each patch of the window
   */
  void add(float[] gradOutput, float[] argmax, int from, int filters, int patch, int[] offsets) {

    for (int filter = 0; filter < filters; filter++) {
      float gradient = gradOutput[from + filter];
      int count = counts[filter];
      patches[filter * FILTER_STRIDE + count] = patch + offsets[(int) argmax[from + filter]];
      gradients[filter * FILTER_STRIDE + count] = gradient;
      // It adds 1 unless the gradient is zero. A branch would be mispredicted half of the time.
      counts[filter] = count + (-(Float.floatToRawIntBits(gradient) & Integer.MAX_VALUE) >>> 31);
    }
  }

  float sum(int filter) {
    float sum = 0;
    for (int i = 0; i < counts[filter]; i++) {
      sum += gradients[filter * FILTER_STRIDE + i];
    }
    return sum;
  }
}
