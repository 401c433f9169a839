package io.trainyard.simd.convolution;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;
import static io.trainyard.simd.convolution.Conv2dAlgorithm.WINDOWS_AT_ONCE;
import static io.trainyard.simd.convolution.Conv2dShape.PATCHES_IN_WINDOW;

import io.trainyard.simd.Matrix;
import io.trainyard.simd.tile.GemmTile;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorMask;

/**
 * Computes convolution, pooling and ReLU of one item, a few windows at a time. So the output of the
 * convolution, which is four times as large as the result, never leaves the processor's cache. Not
 * thread-safe.
 */
final class Conv2dMaxPoolRelu {
  /** The winner of an output that the ReLU has set to zero. */
  static final int NO_WINNER = PATCHES_IN_WINDOW;

  private final Conv2dShape shape;
  private final Conv2dAlgorithm convolution;
  private final int[] weightOrder;
  private final Matrix byPatch;
  private final float[] biases;
  private final float[][] sums;

  Conv2dMaxPoolRelu(Conv2dShape shape) {
    this.shape = shape;
    this.convolution = Conv2dAlgorithm.of(shape);
    this.weightOrder = shape.weightOrder();
    this.byPatch = new Matrix().reserve(shape.patchSize(), shape.outChannels());
    this.biases = new float[Matrix.roundUp(shape.outChannels(), GemmTile.NARROW)];
    this.sums =
        new float[PATCHES_IN_WINDOW][WINDOWS_AT_ONCE * shape.outChannels() + GemmTile.NARROW];
  }

  void load(float[] parameters, int from) {
    int filters = shape.outChannels();
    System.arraycopy(parameters, from, biases, 0, filters);
    for (int i = 0; i < weightOrder.length; i++) {
      float[] row = byPatch.row(i);
      int first = from + shape.firstWeight(0) + weightOrder[i];
      for (int filter = 0; filter < filters; filter++) {
        row[filter] = parameters[first + filter * weightOrder.length];
      }
    }
    convolution.load(byPatch, biases);
  }

  /**
   * All arrays need room for a vector more than the shape has inputs or outputs.
   *
   * @param winners receives for each output which patch of its window had the maximum, 0 to 3, or
   *     {@link #NO_WINNER}
   */
  void forward(float[] input, float[] output, float[] winners) {
    int all = shape.windowCount();
    int filters = shape.outChannels();
    for (int first = 0; first < all; first += WINDOWS_AT_ONCE) {
      int windows = Math.min(WINDOWS_AT_ONCE, all - first);
      convolution.compute(input, first, windows, sums);
      pool(windows * filters, output, winners, first * filters);
    }
  }

  /** Of equal sums, the first wins. If all are NaN, so is the result: the training has diverged. */
  private void pool(int length, float[] output, float[] winners, int to) {
    float[] firsts = sums[0];
    float[] seconds = sums[1];
    float[] thirds = sums[2];
    float[] fourths = sums[3];
    for (int i = 0; i < length; i += LANES) {
      FloatVector best = FloatVector.fromArray(FLOATS, firsts, i);
      FloatVector second = FloatVector.fromArray(FLOATS, seconds, i);
      FloatVector third = FloatVector.fromArray(FLOATS, thirds, i);
      FloatVector fourth = FloatVector.fromArray(FLOATS, fourths, i);
      FloatVector winner = FloatVector.zero(FLOATS).blend(1f, best.lt(second));
      best = best.blend(second, best.lt(second));
      winner = winner.blend(2f, best.lt(third));
      best = best.blend(third, best.lt(third));
      winner = winner.blend(3f, best.lt(fourth));
      best = best.blend(fourth, best.lt(fourth));
      VectorMask<Float> off = best.lt(Float.MIN_NORMAL);
      best.blend(0f, off).intoArray(output, to + i);
      winner.blend((float) NO_WINNER, off).intoArray(winners, to + i);
    }
  }
}
