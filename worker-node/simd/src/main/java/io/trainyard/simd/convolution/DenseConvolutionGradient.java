package io.trainyard.simd.convolution;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;
import static io.trainyard.simd.convolution.ConvolutionShape.PATCHES_IN_WINDOW;
import static io.trainyard.simd.convolution.ConvolutionShape.SIDE;

import java.util.Arrays;
import jdk.incubator.vector.FloatVector;

/**
 * The gradient of a convolution with few channels. Each lane is a filter, and all patches are
 * multiplied, those that lost with zero. Not thread-safe.
 */
final class DenseConvolutionGradient implements ConvolutionGradient {
  private final ConvolutionShape shape;
  private final int[] patchStarts;

  /** For each group of filters, the gradient of each weight, and then that of the biases. */
  private final float[][] groups;

  /** The errors of one group of filters, for each patch of each window. */
  private final float[] errors;

  DenseConvolutionGradient(ConvolutionShape shape) {
    this.shape = shape;
    int[] windows = shape.windowStarts();
    int[] inWindow = shape.patchStarts();
    this.patchStarts = new int[windows.length * PATCHES_IN_WINDOW];
    Arrays.setAll(
        patchStarts, i -> windows[i / PATCHES_IN_WINDOW] + inWindow[i % PATCHES_IN_WINDOW]);
    this.groups = new float[(shape.filters() - 1) / LANES + 1][(shape.weights() + 1) * LANES];
    this.errors = new float[patchStarts.length * LANES];
  }

  @Override
  public void clear() {
    Arrays.stream(groups).forEach(group -> Arrays.fill(group, 0));
  }

  @Override
  public void add(float[] input, float[] winners, float[] outputError) {
    for (int group = 0; group < groups.length; group++) {
      spreadErrors(winners, outputError, group);
      for (int channel = 0; channel < shape.channels(); channel++) {
        addChannel(input, channel, groups[group]);
      }
    }
  }

  /** Gives each window's error to its winner, and adds it to the gradient of the biases. */
  private void spreadErrors(float[] winners, float[] outputError, int group) {
    FloatVector zero = FloatVector.zero(FLOATS);
    FloatVector biases = zero;
    int step = PATCHES_IN_WINDOW * LANES;
    int filters = shape.filters();
    int biasesAt = shape.weights() * LANES;
    for (int to = 0, i = group * LANES; to < errors.length; to += step, i += filters) {
      FloatVector winner = FloatVector.fromArray(FLOATS, winners, i);
      FloatVector error = FloatVector.fromArray(FLOATS, outputError, i);
      zero.blend(error, winner.eq(0)).intoArray(errors, to);
      zero.blend(error, winner.eq(1)).intoArray(errors, to + LANES);
      zero.blend(error, winner.eq(2)).intoArray(errors, to + 2 * LANES);
      zero.blend(error, winner.eq(3)).intoArray(errors, to + 3 * LANES);
      biases = biases.add(zero.blend(error, winner.lt(ConvolutionForward.NO_WINNER)));
    }
    FloatVector.fromArray(FLOATS, groups[group], biasesAt)
        .add(biases)
        .intoArray(groups[group], biasesAt);
  }

  private void addChannel(float[] input, int channel, float[] group) {
    int right = shape.channels();
    int down = shape.inputRow();
    int to = channel * SIDE * SIDE * LANES;
    FloatVector a0 = FloatVector.fromArray(FLOATS, group, to);
    FloatVector b0 = FloatVector.fromArray(FLOATS, group, to + LANES);
    FloatVector c0 = FloatVector.fromArray(FLOATS, group, to + 2 * LANES);
    FloatVector a1 = FloatVector.fromArray(FLOATS, group, to + 3 * LANES);
    FloatVector b1 = FloatVector.fromArray(FLOATS, group, to + 4 * LANES);
    FloatVector c1 = FloatVector.fromArray(FLOATS, group, to + 5 * LANES);
    FloatVector a2 = FloatVector.fromArray(FLOATS, group, to + 6 * LANES);
    FloatVector b2 = FloatVector.fromArray(FLOATS, group, to + 7 * LANES);
    FloatVector c2 = FloatVector.fromArray(FLOATS, group, to + 8 * LANES);
    for (int i = 0; i < patchStarts.length; i++) {
      FloatVector error = FloatVector.fromArray(FLOATS, errors, i * LANES);
      int at = patchStarts[i] + channel;
      a0 = FloatVector.broadcast(FLOATS, input[at]).fma(error, a0);
      b0 = FloatVector.broadcast(FLOATS, input[at + right]).fma(error, b0);
      c0 = FloatVector.broadcast(FLOATS, input[at + 2 * right]).fma(error, c0);
      at += down;
      a1 = FloatVector.broadcast(FLOATS, input[at]).fma(error, a1);
      b1 = FloatVector.broadcast(FLOATS, input[at + right]).fma(error, b1);
      c1 = FloatVector.broadcast(FLOATS, input[at + 2 * right]).fma(error, c1);
      at += down;
      a2 = FloatVector.broadcast(FLOATS, input[at]).fma(error, a2);
      b2 = FloatVector.broadcast(FLOATS, input[at + right]).fma(error, b2);
      c2 = FloatVector.broadcast(FLOATS, input[at + 2 * right]).fma(error, c2);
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
    for (int filter = 0; filter < shape.filters(); filter++) {
      float[] group = groups[filter / LANES];
      for (int i = 0; i < shape.weights(); i++) {
        gradient[to + shape.firstWeight(filter) + i] = group[i * LANES + filter % LANES];
      }
      gradient[to + filter] = group[shape.weights() * LANES + filter % LANES];
    }
  }
}
