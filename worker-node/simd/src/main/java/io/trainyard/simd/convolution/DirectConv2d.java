package io.trainyard.simd.convolution;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;

import io.trainyard.simd.Matrix;
import io.trainyard.simd.tile.GemmTile;
import java.util.stream.IntStream;
import jdk.incubator.vector.FloatVector;

/**
 * The convolution for few input channels. It reads the patches in place, without im2col, and each
 * lane is a filter: {@code output[patch, filter] = bias[filter] + dot(patch, weight[filter])}.
 */
final class DirectConv2d implements Conv2dAlgorithm {
  private static final int GROUP = GemmTile.NARROW;

  private final int outChannels;
  private final int pixelStride;
  private final int rowStride;
  private final int[] windowStarts;

  /** The offset of each element of a patch in the input, counted from the start of the patch. */
  private final int[] patchOffsets;

  /** The parameters as (filter groups, patchSize + 1, GROUP). A group's last row is the bias. */
  private final float[][] groups;

  DirectConv2d(Conv2dShape shape) {
    this.outChannels = shape.outChannels();
    this.pixelStride = shape.inChannels();
    this.rowStride = shape.inputRowSize();
    this.windowStarts = shape.windowStarts();
    this.patchOffsets =
        IntStream.range(0, shape.patchSize())
            .map(i -> i / shape.patchRowSize() * rowStride + i % shape.patchRowSize())
            .toArray();
    this.groups = new float[(outChannels - 1) / GROUP + 1][(patchOffsets.length + 1) * GROUP];
  }

  @Override
  public void load(Matrix weights, float[] biases) {
    for (int group = 0; group < groups.length; group++) {
      for (int i = 0; i <= patchOffsets.length; i++) {
        float[] row = i < patchOffsets.length ? weights.row(i) : biases;
        System.arraycopy(row, group * GROUP, groups[group], i * GROUP, GROUP);
      }
    }
  }

  @Override
  public void compute(float[] input, int firstWindow, int windows, float[][] output) {
    for (int window = 0; window < windows; window++) {
      int start = windowStarts[firstWindow + window];
      for (int group = 0; group < groups.length; group++) {
        computeGroup(input, start, groups[group], output, window * outChannels + group * GROUP);
      }
    }
  }

  /** Computes the patches 0 to 3 of a window, for two vectors a and b of filters. */
  private void computeGroup(float[] input, int start, float[] group, float[][] output, int to) {
    int biases = patchOffsets.length * GROUP;
    FloatVector a0 = FloatVector.fromArray(FLOATS, group, biases);
    FloatVector b0 = FloatVector.fromArray(FLOATS, group, biases + LANES);
    FloatVector a1 = a0;
    FloatVector b1 = b0;
    FloatVector a2 = a0;
    FloatVector b2 = b0;
    FloatVector a3 = a0;
    FloatVector b3 = b0;
    for (int i = 0; i < patchOffsets.length; i++) {
      FloatVector a = FloatVector.fromArray(FLOATS, group, i * GROUP);
      FloatVector b = FloatVector.fromArray(FLOATS, group, i * GROUP + LANES);
      int at = start + patchOffsets[i];
      FloatVector x = FloatVector.broadcast(FLOATS, input[at]);
      a0 = x.fma(a, a0);
      b0 = x.fma(b, b0);
      x = FloatVector.broadcast(FLOATS, input[at + pixelStride]);
      a1 = x.fma(a, a1);
      b1 = x.fma(b, b1);
      x = FloatVector.broadcast(FLOATS, input[at + rowStride]);
      a2 = x.fma(a, a2);
      b2 = x.fma(b, b2);
      x = FloatVector.broadcast(FLOATS, input[at + rowStride + pixelStride]);
      a3 = x.fma(a, a3);
      b3 = x.fma(b, b3);
    }
    a0.intoArray(output[0], to);
    b0.intoArray(output[0], to + LANES);
    a1.intoArray(output[1], to);
    b1.intoArray(output[1], to + LANES);
    a2.intoArray(output[2], to);
    b2.intoArray(output[2], to + LANES);
    a3.intoArray(output[3], to);
    b3.intoArray(output[3], to + LANES);
  }
}
