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
 * A convolution with many channels, by Winograd's algorithm F(2x2, 3x3) (Lavin and Gray 2016). The
 * 4x4 pixels under a window and the filters are transformed, so that its four patches take 16
 * multiplications for each channel and filter instead of 36.
 */
final class WinogradConv2d implements Conv2dAlgorithm {
  private static final int POINTS = 4;

  /** Transforms the three weights of a row, or of a column, into four. */
  private static final float[][] OF_WEIGHTS = {
    {1, 0, 0}, {0.5f, 0.5f, 0.5f}, {0.5f, -0.5f, 0.5f}, {0, 0, 1}
  };

  /** Each of four points is one pixel of a row or column, plus or minus another. */
  private static final int[] ONE = {0, 1, 2, 1};

  private static final int[] OTHER = {2, 2, 1, 3};
  private static final float[] SIGN = {-1, 1, -1, -1};

  private final int channels;
  private final int filters;
  private final int down;
  private final int[] windowStarts;
  private final MatMul[] weights = new MatMul[POINTS * POINTS];

  // A row for each window, in which the 16 points follow each other at this distance.

  private final Matrix products = new Matrix();

  private final int productStep;

  private float[] biases = {};

  WinogradConv2d(Conv2dShape shape) {
    this.channels = shape.inChannels();
    this.filters = shape.outChannels();
    this.down = shape.inputRowSize();
    this.windowStarts = shape.windowStarts();

    this.productStep = Matrix.roundUp(filters, GemmTile.NARROW);
    Arrays.setAll(weights, point -> new MatMul());

    products.reserve(WINDOWS_AT_ONCE, weights.length * productStep);
  }

  @Override
  public void load(Matrix byPatch, float[] ofFilters) {
    biases = ofFilters;
    Matrix transformed = new Matrix();
    for (int point = 0; point < weights.length; point++) {
      transformed.clear(channels, filters);
      for (int pixel = 0; pixel < KERNEL_SIZE * KERNEL_SIZE; pixel++) {
        float factor =
            OF_WEIGHTS[point / POINTS][pixel / KERNEL_SIZE]
                * OF_WEIGHTS[point % POINTS][pixel % KERNEL_SIZE];
        for (int channel = 0; factor != 0 && channel < channels; channel++) {
          float[] source = byPatch.row(pixel * channels + channel);
          Elementwise.addScaled(factor, source, transformed.row(channel), filters);
        }
      }
      weights[point].pack(transformed.whole(), channels, filters, Splitter.NONE);
    }
  }

  @Override
  public void compute(float[] input, int firstWindow, int windows, float[][] sums) {
    for (int point = 0; point < weights.length; point++) {
      weights[point].multiply(
          pixels(input, firstWindow, point), windows, products.from(0, point * productStep), false);
    }
    for (int window = 0; window < windows; window++) {
      float[] row = products.row(window);
      transformBack(row, 0, 1, sums[0], sums[1], window * filters);
      transformBack(row, POINTS * productStep, -1, sums[2], sums[3], window * filters);
    }
  }

  /**
   * One point of the transformed pixels, with a row for each window and a column for each channel.
   */
  private LeftOperand pixels(float[] input, int firstWindow, int point) {
    return (firstRow, rows, firstColumn, columns, packed) -> {
      for (int i = 0; i < columns; i += LANES) {
        transformPixels(input, firstColumn + i, point, firstWindow + firstRow, rows, packed, i);
      }
    };
  }

  private void transformPixels(
      float[] input, int channel, int point, int firstWindow, int windows, float[] packed, int to) {
    int first = ONE[point / POINTS] * down + ONE[point % POINTS] * channels + channel;
    int otherRow = (OTHER[point / POINTS] - ONE[point / POINTS]) * down;
    int otherColumn = (OTHER[point % POINTS] - ONE[point % POINTS]) * channels;
    FloatVector ofRow = FloatVector.broadcast(FLOATS, SIGN[point / POINTS]);
    FloatVector ofColumn = FloatVector.broadcast(FLOATS, SIGN[point % POINTS]);
    for (int i = 0; i < windows; i++) {
      int at = windowStarts[firstWindow + i] + first;
      FloatVector a = FloatVector.fromArray(FLOATS, input, at + otherRow);
      FloatVector b = FloatVector.fromArray(FLOATS, input, at + otherRow + otherColumn);
      a = a.fma(ofRow, FloatVector.fromArray(FLOATS, input, at));
      b = b.fma(ofRow, FloatVector.fromArray(FLOATS, input, at + otherColumn));
      b.fma(ofColumn, a).intoArray(packed, to + i * GemmTile.DEPTH);
    }
  }

  /** Makes two patches from a row of four points plus or minus the next two rows. */
  private void transformBack(
      float[] row, int from, float sign, float[] left, float[] right, int to) {
    FloatVector factor = FloatVector.broadcast(FLOATS, sign);
    int step = productStep;
    for (int i = 0; i < filters; i += LANES) {
      int at = from + i;
      FloatVector a = FloatVector.fromArray(FLOATS, row, at + 4 * step);
      FloatVector b = FloatVector.fromArray(FLOATS, row, at + 5 * step);
      FloatVector c = FloatVector.fromArray(FLOATS, row, at + 6 * step);
      FloatVector d = FloatVector.fromArray(FLOATS, row, at + 7 * step);
      a = a.add(FloatVector.fromArray(FLOATS, row, at + 8 * step));
      b = b.add(FloatVector.fromArray(FLOATS, row, at + 9 * step));
      c = c.add(FloatVector.fromArray(FLOATS, row, at + 10 * step));
      d = d.add(FloatVector.fromArray(FLOATS, row, at + 11 * step));
      a = a.fma(factor, FloatVector.fromArray(FLOATS, row, at));
      b = b.fma(factor, FloatVector.fromArray(FLOATS, row, at + step));
      c = c.fma(factor, FloatVector.fromArray(FLOATS, row, at + 2 * step));
      d = d.fma(factor, FloatVector.fromArray(FLOATS, row, at + 3 * step));
      b = b.add(FloatVector.fromArray(FLOATS, biases, i));
      b.add(c).add(a).intoArray(left, to + i);
      b.sub(c).sub(d).intoArray(right, to + i);
    }
  }
}
