package io.trainyard.simd.featuremap;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;

import java.util.stream.IntStream;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorMask;

/**
 * Pools one item. The backward pass of max pooling gives the gradient to a window's first maximum.
 */
public final class PoolKernel {
  private final boolean max;

  /** For each vector of the output, the index of its window's first pixel in the input. */
  private final int[] windows;

  /** The offset of each pixel within a window. */
  private final int[] pixels;

  /** The row size is that of the array with the input, which may have a margin. */
  public PoolKernel(Pool2d pool, FeatureMap input, int rowSize) {
    FeatureMap output = pool.output(input);
    int stride = input.stride();
    this.max = pool.max();
    this.pixels =
        IntStream.range(0, pool.height() * pool.width())
            .map(i -> i / pool.width() * rowSize + i % pool.width() * stride)
            .toArray();
    this.windows =
        IntStream.iterate(0, at -> at < output.size(), at -> at + LANES)
            .map(at ->
                pool.stride()
                        * (at / output.rowSize() * rowSize + at / stride % output.width() * stride)
                    + at % stride)
            .toArray();
  }

  /** Max pooling also writes the position of each maximum in its window. */
  public void forward(float[] input, int from, float[] output, float[] argmax) {
    if (max) {
      maxForward(input, from, output, argmax);
    } else {
      averageForward(input, from, output);
    }
  }

  /** Adds to gradInput. */
  public void backward(float[] gradOutput, float[] argmax, float[] gradInput, int to) {
    if (max) {
      maxBackward(gradOutput, argmax, gradInput, to);
    } else {
      averageBackward(gradOutput, gradInput, to);
    }
  }

  private void maxForward(float[] input, int from, float[] output, float[] argmax) {
    for (int i = 0; i < windows.length; i++) {
      int at = from + windows[i];
      FloatVector best = FloatVector.fromArray(FLOATS, input, at);
      FloatVector position = FloatVector.zero(FLOATS);
      for (int pixel = 1; pixel < pixels.length; pixel++) {
        FloatVector value = FloatVector.fromArray(FLOATS, input, at + pixels[pixel]);
        VectorMask<Float> greater = best.lt(value);
        position = position.blend((float) pixel, greater);
        best = best.blend(value, greater);
      }
      best.intoArray(output, i * LANES);
      position.intoArray(argmax, i * LANES);
    }
  }

  private void maxBackward(float[] gradOutput, float[] argmax, float[] gradInput, int to) {
    for (int pixel = 0; pixel < pixels.length; pixel++) {
      int offset = to + pixels[pixel];
      FloatVector position = FloatVector.broadcast(FLOATS, (float) pixel);
      for (int i = 0; i < windows.length; i++) {
        FloatVector sum = FloatVector.fromArray(FLOATS, gradInput, offset + windows[i]);
        VectorMask<Float> chosen = FloatVector.fromArray(FLOATS, argmax, i * LANES).eq(position);
        sum.blend(sum.add(FloatVector.fromArray(FLOATS, gradOutput, i * LANES)), chosen)
            .intoArray(gradInput, offset + windows[i]);
      }
    }
  }

  private void averageForward(float[] input, int from, float[] output) {
    for (int i = 0; i < windows.length; i++) {
      FloatVector sum = FloatVector.zero(FLOATS);
      for (int pixel : pixels) {
        sum = sum.add(FloatVector.fromArray(FLOATS, input, from + windows[i] + pixel));
      }
      sum.mul(1f / pixels.length).intoArray(output, i * LANES);
    }
  }

  private void averageBackward(float[] gradOutput, float[] gradInput, int to) {
    for (int i = 0; i < windows.length; i++) {
      FloatVector share =
          FloatVector.fromArray(FLOATS, gradOutput, i * LANES).mul(1f / pixels.length);
      for (int pixel : pixels) {
        int at = to + windows[i] + pixel;
        FloatVector.fromArray(FLOATS, gradInput, at).add(share).intoArray(gradInput, at);
      }
    }
  }
}
