package io.trainyard.simd.convolution;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;
import static io.trainyard.simd.convolution.ConvolutionShape.SIDE;

import io.trainyard.simd.Elementwise;
import io.trainyard.simd.Matrix;
import io.trainyard.simd.Panels;
import io.trainyard.simd.Splitter;
import io.trainyard.simd.Tile;
import java.util.Arrays;
import jdk.incubator.vector.FloatVector;

/**
 * A convolution with many channels, by Winograd's algorithm F(2x2, 3x3) (Lavin and Gray 2016). The
 * 4x4 pixels under a window and the filters are transformed, so that its four patches take 16
 * multiplications for each channel and filter instead of 36.
 */
final class WinogradConvolution implements ConvolutionSums {
  private static final int POINTS = 4;

  /** Transforms the three weights of a row, or of a column, into four. */
  private static final float[][] OF_WEIGHTS = {
    {1, 0, 0}, {0.5f, 0.5f, 0.5f}, {0.5f, -0.5f, 0.5f}, {0, 0, 1}
  };

  private final int channels;
  private final int filters;
  private final int down;
  private final int[] windowStarts;
  private final Panels[] weights = new Panels[POINTS * POINTS];

  // A row for each window, in which the 16 points follow each other at these distances.
  private final Matrix pixels = new Matrix();
  private final Matrix products = new Matrix();
  private final int pixelStep;
  private final int productStep;

  private float[] biases = {};

  WinogradConvolution(ConvolutionShape shape) {
    this.channels = shape.channels();
    this.filters = shape.filters();
    this.down = shape.inputRow();
    this.windowStarts = shape.windowStarts();
    this.pixelStep = Matrix.roundUp(channels, LANES);
    this.productStep = Matrix.roundUp(filters, Tile.NARROW);
    Arrays.setAll(weights, point -> new Panels());
    pixels.reserve(WINDOWS_AT_ONCE, weights.length * pixelStep);
    products.reserve(WINDOWS_AT_ONCE, weights.length * productStep);
  }

  @Override
  public void load(Matrix byPatch, float[] ofFilters) {
    biases = ofFilters;
    Matrix transformed = new Matrix();
    for (int point = 0; point < weights.length; point++) {
      transformed.clear(channels, filters);
      for (int pixel = 0; pixel < SIDE * SIDE; pixel++) {
        float factor =
            OF_WEIGHTS[point / POINTS][pixel / SIDE] * OF_WEIGHTS[point % POINTS][pixel % SIDE];
        for (int channel = 0; factor != 0 && channel < channels; channel++) {
          float[] source = byPatch.row(pixel * channels + channel);
          Elementwise.addMultiple(factor, source, transformed.row(channel), filters);
        }
      }
      weights[point].pack(transformed.whole(), channels, filters, Splitter.NONE);
    }
  }

  @Override
  public void compute(float[] input, int firstWindow, int windows, float[][] sums) {
    for (int window = 0; window < windows; window++) {
      int start = windowStarts[firstWindow + window];
      int step = POINTS * pixelStep;
      float[] row = pixels.row(window);
      transformPixels(input, start, start + 2 * down, -1, row, 0);
      transformPixels(input, start + down, start + 2 * down, 1, row, step);
      transformPixels(input, start + 2 * down, start + down, -1, row, 2 * step);
      transformPixels(input, start + down, start + 3 * down, -1, row, 3 * step);
    }
    for (int point = 0; point < weights.length; point++) {
      weights[point].multiply(
          pixels.from(0, point * pixelStep), windows, products.from(0, point * productStep), false);
    }
    for (int window = 0; window < windows; window++) {
      float[] row = products.row(window);
      transformBack(row, 0, 1, sums[0], sums[1], window * filters);
      transformBack(row, POINTS * productStep, -1, sums[2], sums[3], window * filters);
    }
  }

  /** Makes a row of four points from one row of pixels plus or minus another. */
  private void transformPixels(float[] input, int one, int other, float sign, float[] row, int to) {
    FloatVector factor = FloatVector.broadcast(FLOATS, sign);
    for (int i = 0; i < channels; i += LANES) {
      FloatVector a = FloatVector.fromArray(FLOATS, input, other + i);
      FloatVector b = FloatVector.fromArray(FLOATS, input, other + channels + i);
      FloatVector c = FloatVector.fromArray(FLOATS, input, other + 2 * channels + i);
      FloatVector d = FloatVector.fromArray(FLOATS, input, other + 3 * channels + i);
      a = a.fma(factor, FloatVector.fromArray(FLOATS, input, one + i));
      b = b.fma(factor, FloatVector.fromArray(FLOATS, input, one + channels + i));
      c = c.fma(factor, FloatVector.fromArray(FLOATS, input, one + 2 * channels + i));
      d = d.fma(factor, FloatVector.fromArray(FLOATS, input, one + 3 * channels + i));
      a.sub(c).intoArray(row, to + i);
      b.add(c).intoArray(row, to + pixelStep + i);
      c.sub(b).intoArray(row, to + 2 * pixelStep + i);
      b.sub(d).intoArray(row, to + 3 * pixelStep + i);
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
