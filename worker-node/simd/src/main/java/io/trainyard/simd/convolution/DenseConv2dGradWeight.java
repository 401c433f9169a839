package io.trainyard.simd.convolution;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.INDEX_MASK;
import static io.trainyard.simd.VectorWidth.LANES;
import static io.trainyard.simd.convolution.Conv2dShape.KERNEL_SIZE;

import java.util.Arrays;
import jdk.incubator.vector.FloatVector;

/**
 * Computes gradWeight for few input channels. Each lane is a filter. All four patches of a window
 * are multiplied, with a gradient of zero for those that did not have the maximum. Not thread-safe.
 */
final class DenseConv2dGradWeight implements Conv2dGradWeight {
  /** The four patches of a window cover a square with this side. */
  private static final int SPAN = KERNEL_SIZE + 1;

  private final Conv2dShape shape;
  private final int[] windowStarts;

  /** The gradient as (filter groups, patchSize + 1, LANES). A group's last row is gradBias. */
  private final float[][] groups;

  /** One channel of the input, of shape (height, width). */
  private final float[] plane;

  /** The pixels of that channel as (windowCount, 4, 4). Constant offsets need no bounds checks. */
  private final float[] pixels;

  DenseConv2dGradWeight(Conv2dShape shape) {
    this.shape = shape;
    this.windowStarts =
        Arrays.stream(shape.windowStarts()).map(start -> start / shape.inChannels()).toArray();
    this.groups = new float[(shape.outChannels() - 1) / LANES + 1][(shape.patchSize() + 1) * LANES];
    this.plane = new float[shape.height() * shape.width() + LANES];
    this.pixels = new float[shape.windowCount() * SPAN * SPAN + LANES];
  }

  @Override
  public void clear() {
    Arrays.stream(groups).forEach(group -> Arrays.fill(group, 0));
  }

  @Override
  public void add(float[] input, float[] argmax, float[] gradOutput) {
    for (int channel = 0; channel < shape.inChannels(); channel++) {
      loadChannel(input, channel);
      gatherWindows();
      for (int group = 0; group < groups.length; group++) {
        addGradWeight(argmax, gradOutput, group * LANES, channel, groups[group]);
      }
    }
    for (int group = 0; group < groups.length; group++) {
      addGradBias(argmax, gradOutput, group);
    }
  }

  private void loadChannel(float[] input, int channel) {
    int inChannels = shape.inChannels();
    for (int i = 0; i < plane.length - LANES; i++) {
      plane[i] = input[i * inChannels + channel];
    }
  }

  /** What a vector writes beyond a row of four pixels is overwritten by the next one. */
  private void gatherWindows() {
    int rowStride = shape.width();
    for (int row = 0; row < windowStarts.length * SPAN; row++) {
      FloatVector.fromArray(FLOATS, plane, windowStarts[row / SPAN] + row % SPAN * rowStride)
          .intoArray(pixels, row * SPAN);
    }
  }

  private void addGradBias(float[] argmax, float[] gradOutput, int group) {
    int outChannels = shape.outChannels();
    int to = shape.patchSize() * LANES;
    FloatVector sum = FloatVector.zero(FLOATS);
    for (int window = 0, i = group * LANES;
        window < windowStarts.length;
        window++, i += outChannels) {
      FloatVector maxPatch = FloatVector.fromArray(FLOATS, argmax, i);
      sum =
          sum.add(
              FloatVector.fromArray(FLOATS, gradOutput, i)
                  .blend(0f, maxPatch.eq(Conv2dMaxPoolRelu.NO_ARGMAX)));
    }
    FloatVector.fromArray(FLOATS, groups[group], to).add(sum).intoArray(groups[group], to);
  }

  /** Adds to the 3x3 weights of one channel, in columns a to c and rows 0 to 2. */
  private void addGradWeight(
      float[] argmax, float[] gradOutput, int filter, int channel, float[] group) {
    int outChannels = shape.outChannels();
    int end = (pixels.length - LANES) & INDEX_MASK;
    FloatVector zero = FloatVector.zero(FLOATS);
    int to = channel * KERNEL_SIZE * KERNEL_SIZE * LANES;
    FloatVector a0 = FloatVector.fromArray(FLOATS, group, to);
    FloatVector b0 = FloatVector.fromArray(FLOATS, group, to + LANES);
    FloatVector c0 = FloatVector.fromArray(FLOATS, group, to + 2 * LANES);
    FloatVector a1 = FloatVector.fromArray(FLOATS, group, to + 3 * LANES);
    FloatVector b1 = FloatVector.fromArray(FLOATS, group, to + 4 * LANES);
    FloatVector c1 = FloatVector.fromArray(FLOATS, group, to + 5 * LANES);
    FloatVector a2 = FloatVector.fromArray(FLOATS, group, to + 6 * LANES);
    FloatVector b2 = FloatVector.fromArray(FLOATS, group, to + 7 * LANES);
    FloatVector c2 = FloatVector.fromArray(FLOATS, group, to + 8 * LANES);
    for (int at = 0, i = filter; at < end; at += SPAN * SPAN, i += outChannels) {
      FloatVector maxPatch = FloatVector.fromArray(FLOATS, argmax, i);
      FloatVector gradWindow = FloatVector.fromArray(FLOATS, gradOutput, i);
      FloatVector gradient = zero.blend(gradWindow, maxPatch.eq(0));
      a0 = FloatVector.broadcast(FLOATS, pixels[at]).fma(gradient, a0);
      b0 = FloatVector.broadcast(FLOATS, pixels[at + 1]).fma(gradient, b0);
      c0 = FloatVector.broadcast(FLOATS, pixels[at + 2]).fma(gradient, c0);
      a1 = FloatVector.broadcast(FLOATS, pixels[at + 4]).fma(gradient, a1);
      b1 = FloatVector.broadcast(FLOATS, pixels[at + 5]).fma(gradient, b1);
      c1 = FloatVector.broadcast(FLOATS, pixels[at + 6]).fma(gradient, c1);
      a2 = FloatVector.broadcast(FLOATS, pixels[at + 8]).fma(gradient, a2);
      b2 = FloatVector.broadcast(FLOATS, pixels[at + 9]).fma(gradient, b2);
      c2 = FloatVector.broadcast(FLOATS, pixels[at + 10]).fma(gradient, c2);
      gradient = zero.blend(gradWindow, maxPatch.eq(1));
      a0 = FloatVector.broadcast(FLOATS, pixels[at + 1]).fma(gradient, a0);
      b0 = FloatVector.broadcast(FLOATS, pixels[at + 2]).fma(gradient, b0);
      c0 = FloatVector.broadcast(FLOATS, pixels[at + 3]).fma(gradient, c0);
      a1 = FloatVector.broadcast(FLOATS, pixels[at + 5]).fma(gradient, a1);
      b1 = FloatVector.broadcast(FLOATS, pixels[at + 6]).fma(gradient, b1);
      c1 = FloatVector.broadcast(FLOATS, pixels[at + 7]).fma(gradient, c1);
      a2 = FloatVector.broadcast(FLOATS, pixels[at + 9]).fma(gradient, a2);
      b2 = FloatVector.broadcast(FLOATS, pixels[at + 10]).fma(gradient, b2);
      c2 = FloatVector.broadcast(FLOATS, pixels[at + 11]).fma(gradient, c2);
      gradient = zero.blend(gradWindow, maxPatch.eq(2));
      a0 = FloatVector.broadcast(FLOATS, pixels[at + 4]).fma(gradient, a0);
      b0 = FloatVector.broadcast(FLOATS, pixels[at + 5]).fma(gradient, b0);
      c0 = FloatVector.broadcast(FLOATS, pixels[at + 6]).fma(gradient, c0);
      a1 = FloatVector.broadcast(FLOATS, pixels[at + 8]).fma(gradient, a1);
      b1 = FloatVector.broadcast(FLOATS, pixels[at + 9]).fma(gradient, b1);
      c1 = FloatVector.broadcast(FLOATS, pixels[at + 10]).fma(gradient, c1);
      a2 = FloatVector.broadcast(FLOATS, pixels[at + 12]).fma(gradient, a2);
      b2 = FloatVector.broadcast(FLOATS, pixels[at + 13]).fma(gradient, b2);
      c2 = FloatVector.broadcast(FLOATS, pixels[at + 14]).fma(gradient, c2);
      gradient = zero.blend(gradWindow, maxPatch.eq(3));
      a0 = FloatVector.broadcast(FLOATS, pixels[at + 5]).fma(gradient, a0);
      b0 = FloatVector.broadcast(FLOATS, pixels[at + 6]).fma(gradient, b0);
      c0 = FloatVector.broadcast(FLOATS, pixels[at + 7]).fma(gradient, c0);
      a1 = FloatVector.broadcast(FLOATS, pixels[at + 9]).fma(gradient, a1);
      b1 = FloatVector.broadcast(FLOATS, pixels[at + 10]).fma(gradient, b1);
      c1 = FloatVector.broadcast(FLOATS, pixels[at + 11]).fma(gradient, c1);
      a2 = FloatVector.broadcast(FLOATS, pixels[at + 13]).fma(gradient, a2);
      b2 = FloatVector.broadcast(FLOATS, pixels[at + 14]).fma(gradient, b2);
      c2 = FloatVector.broadcast(FLOATS, pixels[at + 15]).fma(gradient, c2);
    }
    a0.intoArray(group, to);
    b0.intoArray(group, to + LANES);
    c0.intoArray(group, to + 2 * LANES);
    a1.intoArray(group, to + 3 * LANES);
    b1.intoArray(group, to + 4 * LANES);
    c1.intoArray(group, to + 5 * LANES);
    a2.intoArray(group, to + 6 * LANES);
    b2.intoArray(group, to + 7 * LANES);
    c2.intoArray(group, to + 8 * LANES);
  }

  @Override
  public void copyTo(float[] gradient, int to) {
    for (int filter = 0; filter < shape.outChannels(); filter++) {
      float[] group = groups[filter / LANES];
      for (int i = 0; i < shape.patchSize(); i++) {
        gradient[to + shape.firstWeight(filter) + i] = group[i * LANES + filter % LANES];
      }
      gradient[to + filter] = group[shape.patchSize() * LANES + filter % LANES];
    }
  }
}
