package io.trainyard.simd.convolution;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;
import static io.trainyard.simd.convolution.Conv2dShape.KERNEL_SIZE;

import io.trainyard.simd.Elementwise;
import io.trainyard.simd.MatMul;
import io.trainyard.simd.Matrix;
import io.trainyard.simd.Splitter;
import io.trainyard.simd.tile.GemmTile;
import io.trainyard.simd.tile.LeftOperand;
import java.util.Arrays;
import jdk.incubator.vector.FloatVector;

/**
 * The convolution for many input channels, by Winograd's algorithm F(2x2, 3x3) (Lavin and Gray,
 * 2016). For the 4x4 pixels d under a window and a 3x3 filter g, the window's 2x2 outputs are:
 *
 * <pre>
 * Aᵀ [the sum over the channels of (G g Gᵀ) * (Bᵀ d B)] A + bias
 * </pre>
 *
 * <p>This takes 16 multiplications for each channel and filter instead of 36. Each of the 16
 * <em>points</em> of the bracket is a matrix product of (windows, inChannels) and (inChannels,
 * outChannels).
 */
final class WinogradConv2d implements Conv2dAlgorithm {
  private static final int POINTS_PER_SIDE = 4;

  /** The matrix G, which turns the three weights of a row or a column into four. */
  private static final float[][] WEIGHT_TRANSFORM = {
    {1, 0, 0}, {0.5f, 0.5f, 0.5f}, {0.5f, -0.5f, 0.5f}, {0, 0, 1}
  };

  // These describe Bᵀ. For the four pixels d of a row or a column, point i is
  // d[FIRST_PIXEL[i]] + SIGN[i] * d[SECOND_PIXEL[i]].
  private static final int[] FIRST_PIXEL = {0, 1, 2, 1};
  private static final int[] SECOND_PIXEL = {2, 2, 1, 3};
  private static final float[] SIGN = {-1, 1, -1, -1};

  private final int inChannels;
  private final int outChannels;
  private final int rowStride;
  private final int[] windowStarts;
  private final MatMul[] matMuls = new MatMul[POINTS_PER_SIDE * POINTS_PER_SIDE];

  // The bracket has the shape (windows, 16 points, productStride).
  private final Matrix products = new Matrix();
  private final int productStride;

  private float[] biases = {};

  WinogradConv2d(Conv2dShape shape) {
    this.inChannels = shape.inChannels();
    this.outChannels = shape.outChannels();
    this.rowStride = shape.inputRowSize();
    this.windowStarts = shape.windowStarts();

    this.productStride = Matrix.roundUp(outChannels, GemmTile.NARROW);
    Arrays.setAll(matMuls, point -> new MatMul());

    products.reserve(WINDOWS_AT_ONCE, matMuls.length * productStride);
  }

  @Override
  public void load(Matrix weights, float[] newBiases) {
    biases = newBiases;
    Matrix transformed = new Matrix();
    for (int point = 0; point < matMuls.length; point++) {
      transformed.clear(inChannels, outChannels);
      for (int pixel = 0; pixel < KERNEL_SIZE * KERNEL_SIZE; pixel++) {
        float factor =
            WEIGHT_TRANSFORM[point / POINTS_PER_SIDE][pixel / KERNEL_SIZE]
                * WEIGHT_TRANSFORM[point % POINTS_PER_SIDE][pixel % KERNEL_SIZE];
        for (int channel = 0; factor != 0 && channel < inChannels; channel++) {
          float[] source = weights.row(pixel * inChannels + channel);
          Elementwise.addScaled(factor, source, transformed.row(channel), outChannels);
        }
      }
      matMuls[point].pack(transformed.whole(), inChannels, outChannels, Splitter.NONE);
    }
  }

  @Override
  public void compute(float[] input, int firstWindow, int windows, float[][] output) {
    for (int point = 0; point < matMuls.length; point++) {
      matMuls[point].multiply(
          transformedInput(input, firstWindow, point),
          windows,
          products.from(0, point * productStride),
          false);
    }
    for (int window = 0; window < windows; window++) {
      float[] row = products.row(window);
      transformOutput(row, 0, 1, output[0], output[1], window * outChannels);
      transformOutput(
          row, POINTS_PER_SIDE * productStride, -1, output[2], output[3], window * outChannels);
    }
  }

  /** Returns one point of Bᵀ d B for all windows and channels, as (windows, inChannels). */
  private LeftOperand transformedInput(float[] input, int firstWindow, int point) {
    return (firstRow, rows, firstColumn, columns, packed) -> {
      for (int i = 0; i < columns; i += LANES) {
        transformInput(input, firstColumn + i, point, firstWindow + firstRow, rows, packed, i);
      }
    };
  }

  private void transformInput(
      float[] input, int channel, int point, int firstWindow, int windows, float[] packed, int to) {
    int first =
        FIRST_PIXEL[point / POINTS_PER_SIDE] * rowStride
            + FIRST_PIXEL[point % POINTS_PER_SIDE] * inChannels
            + channel;
    int otherRow =
        (SECOND_PIXEL[point / POINTS_PER_SIDE] - FIRST_PIXEL[point / POINTS_PER_SIDE]) * rowStride;
    int otherColumn =
        (SECOND_PIXEL[point % POINTS_PER_SIDE] - FIRST_PIXEL[point % POINTS_PER_SIDE]) * inChannels;
    FloatVector rowSign = FloatVector.broadcast(FLOATS, SIGN[point / POINTS_PER_SIDE]);
    FloatVector columnSign = FloatVector.broadcast(FLOATS, SIGN[point % POINTS_PER_SIDE]);
    for (int i = 0; i < windows; i++) {
      int at = windowStarts[firstWindow + i] + first;
      FloatVector a = FloatVector.fromArray(FLOATS, input, at + otherRow);
      FloatVector b = FloatVector.fromArray(FLOATS, input, at + otherRow + otherColumn);
      a = a.fma(rowSign, FloatVector.fromArray(FLOATS, input, at));
      b = b.fma(rowSign, FloatVector.fromArray(FLOATS, input, at + otherColumn));
      b.fma(columnSign, a).intoArray(packed, to + i * GemmTile.DEPTH);
    }
  }

  /**
   * Applies Aᵀ and A, and adds the bias, for the left and the right output in one row of a window.
   * The rows of points combine as first + sign * (second + third).
   */
  private void transformOutput(
      float[] row, int from, float sign, float[] left, float[] right, int to) {
    FloatVector factor = FloatVector.broadcast(FLOATS, sign);
    int stride = productStride;
    for (int i = 0; i < outChannels; i += LANES) {
      int at = from + i;
      FloatVector a = FloatVector.fromArray(FLOATS, row, at + 4 * stride);
      FloatVector b = FloatVector.fromArray(FLOATS, row, at + 5 * stride);
      FloatVector c = FloatVector.fromArray(FLOATS, row, at + 6 * stride);
      FloatVector d = FloatVector.fromArray(FLOATS, row, at + 7 * stride);
      a = a.add(FloatVector.fromArray(FLOATS, row, at + 8 * stride));
      b = b.add(FloatVector.fromArray(FLOATS, row, at + 9 * stride));
      c = c.add(FloatVector.fromArray(FLOATS, row, at + 10 * stride));
      d = d.add(FloatVector.fromArray(FLOATS, row, at + 11 * stride));
      a = a.fma(factor, FloatVector.fromArray(FLOATS, row, at));
      b = b.fma(factor, FloatVector.fromArray(FLOATS, row, at + stride));
      c = c.fma(factor, FloatVector.fromArray(FLOATS, row, at + 2 * stride));
      d = d.fma(factor, FloatVector.fromArray(FLOATS, row, at + 3 * stride));
      b = b.add(FloatVector.fromArray(FLOATS, biases, i));
      b.add(c).add(a).intoArray(left, to + i);
      b.sub(c).sub(d).intoArray(right, to + i);
    }
  }
}
