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
 * Computes {@code relu(maxPool2x2(conv3x3(input) + bias))} for one item.
 *
 * <pre>
 * input (height, width, inChannels)   output and argmax (outHeight, outWidth, outChannels)
 * </pre>
 *
 * <p>It works on a few windows at a time. So the output of the convolution, which is four times as
 * large as the result, never leaves the processor's cache. Not thread-safe.
 */
final class Conv2dMaxPoolRelu {
  /** The argmax of an output that the ReLU has set to zero, so that no patch gets a gradient. */
  static final int NO_ARGMAX = PATCHES_IN_WINDOW;

  private final Conv2dShape shape;
  private final Conv2dAlgorithm convolution;
  private final int[] weightOrder;
  private final Matrix weights;
  private final float[] biases;
  private final float[][] convOutput;

  Conv2dMaxPoolRelu(Conv2dShape shape) {
    this.shape = shape;
    this.convolution = Conv2dAlgorithm.of(shape);
    this.weightOrder = shape.weightOrder();
    this.weights = new Matrix().reserve(shape.patchSize(), shape.outChannels());
    this.biases = new float[Matrix.roundUp(shape.outChannels(), GemmTile.NARROW)];
    this.convOutput =
        new float[PATCHES_IN_WINDOW][WINDOWS_AT_ONCE * shape.outChannels() + GemmTile.NARROW];
  }

  void load(float[] parameters, int from) {
    int outChannels = shape.outChannels();
    System.arraycopy(parameters, from, biases, 0, outChannels);
    for (int i = 0; i < weightOrder.length; i++) {
      float[] row = weights.row(i);
      int first = from + shape.firstWeight(0) + weightOrder[i];
      for (int filter = 0; filter < outChannels; filter++) {
        row[filter] = parameters[first + filter * weightOrder.length];
      }
    }
    convolution.load(weights, biases);
  }

  /**
   * Computes the output. Each array needs spare room for one SIMD vector at its end.
   *
   * @param argmax receives for each output which patch of its window had the maximum, 0 to 3, or
   *     {@link #NO_ARGMAX}
   */
  void forward(float[] input, float[] output, float[] argmax) {
    int windowCount = shape.windowCount();
    int outChannels = shape.outChannels();
    for (int first = 0; first < windowCount; first += WINDOWS_AT_ONCE) {
      int windows = Math.min(WINDOWS_AT_ONCE, windowCount - first);
      convolution.compute(input, first, windows, convOutput);
      maxPoolRelu(windows * outChannels, output, argmax, first * outChannels);
    }
  }

  /** The first of equal values wins. If all are NaN, so is the result, which shows divergence. */
  private void maxPoolRelu(int length, float[] output, float[] argmax, int to) {
    float[] firsts = convOutput[0];
    float[] seconds = convOutput[1];
    float[] thirds = convOutput[2];
    float[] fourths = convOutput[3];
    for (int i = 0; i < length; i += LANES) {
      FloatVector max = FloatVector.fromArray(FLOATS, firsts, i);
      FloatVector second = FloatVector.fromArray(FLOATS, seconds, i);
      FloatVector third = FloatVector.fromArray(FLOATS, thirds, i);
      FloatVector fourth = FloatVector.fromArray(FLOATS, fourths, i);
      FloatVector maxPatch = FloatVector.zero(FLOATS).blend(1f, max.lt(second));
      max = max.blend(second, max.lt(second));
      maxPatch = maxPatch.blend(2f, max.lt(third));
      max = max.blend(third, max.lt(third));
      maxPatch = maxPatch.blend(3f, max.lt(fourth));
      max = max.blend(fourth, max.lt(fourth));
      VectorMask<Float> inactive = max.lt(Float.MIN_NORMAL);
      max.blend(0f, inactive).intoArray(output, to + i);
      maxPatch.blend((float) NO_ARGMAX, inactive).intoArray(argmax, to + i);
    }
  }
}
