package io.trainyard.simd.featuremap;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;

import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorMask;

/**
 * The loops of {@link BatchNormLayer} over one item, and the values of each channel that they use.
 * Several threads may call it for different items.
 */
final class BatchNormKernel {
  /** The value that is subtracted from the input. */
  final float[] center;

  /** This is gamma divided by the standard deviation. */
  final float[] scale;

  final float[] beta;

  // gradInput = scale * g + gradSlope * (input - center) + gradOffset
  final float[] gradSlope;
  final float[] gradOffset;

  private final int stride;
  private final int size;

  /** It is 0 for a ReLU, and negative infinity for no activation. */
  private final float floor;

  BatchNormKernel(FeatureMap map, boolean relu) {
    this.stride = map.stride();
    this.size = map.size();
    this.floor = relu ? 0 : Float.NEGATIVE_INFINITY;
    this.center = new float[stride];
    this.scale = new float[stride];
    this.beta = new float[stride];
    this.gradSlope = new float[stride];
    this.gradOffset = new float[stride];
  }

  /** Writes each channel's sum of d = input - center, followed by each channel's sum of d². */
  void sumInput(float[] input, float[] sums) {
    for (int channel = 0; channel < stride; channel += LANES) {
      FloatVector mean = FloatVector.fromArray(FLOATS, center, channel);
      FloatVector sum = FloatVector.zero(FLOATS);
      FloatVector squares = FloatVector.zero(FLOATS);
      for (int at = channel; at < size; at += stride) {
        FloatVector d = FloatVector.fromArray(FLOATS, input, at).sub(mean);
        sum = sum.add(d);
        squares = d.fma(d, squares);
      }
      sum.intoArray(sums, channel);
      squares.intoArray(sums, stride + channel);
    }
  }

  void normalize(float[] input, float[] output) {
    for (int pixel = 0; pixel < size; pixel += stride) {
      for (int channel = 0; channel < stride; channel += LANES) {
        FloatVector y =
            FloatVector.fromArray(FLOATS, input, pixel + channel)
                .sub(FloatVector.fromArray(FLOATS, center, channel))
                .fma(
                    FloatVector.fromArray(FLOATS, scale, channel),
                    FloatVector.fromArray(FLOATS, beta, channel));
        y.blend(floor, y.lt(floor)).intoArray(output, pixel + channel);
      }
    }
  }

  /**
   * Turns gradOutput into g, and writes each channel's sum of g, followed by each channel's sum of
   * g * (input - center). Computing the ReLU's input again is faster than reading its output.
   */
  void sumGradient(float[] input, float[] gradOutput, float[] sums) {
    for (int channel = 0; channel < stride; channel += LANES) {
      FloatVector mean = FloatVector.fromArray(FLOATS, center, channel);
      FloatVector factor = FloatVector.fromArray(FLOATS, scale, channel);
      FloatVector shift = FloatVector.fromArray(FLOATS, beta, channel);
      FloatVector sum = FloatVector.zero(FLOATS);
      FloatVector products = FloatVector.zero(FLOATS);
      for (int at = channel; at < size; at += stride) {
        FloatVector d = FloatVector.fromArray(FLOATS, input, at).sub(mean);
        VectorMask<Float> active = FloatVector.broadcast(FLOATS, floor).lt(d.fma(factor, shift));
        FloatVector g =
            FloatVector.zero(FLOATS).blend(FloatVector.fromArray(FLOATS, gradOutput, at), active);
        g.intoArray(gradOutput, at);
        sum = sum.add(g);
        products = g.fma(d, products);
      }
      sum.intoArray(sums, channel);
      products.intoArray(sums, stride + channel);
    }
  }

  /** Replaces g with gradInput. */
  void inputBackward(float[] input, float[] gradient) {
    for (int pixel = 0; pixel < size; pixel += stride) {
      for (int channel = 0; channel < stride; channel += LANES) {
        FloatVector correction =
            FloatVector.fromArray(FLOATS, input, pixel + channel)
                .sub(FloatVector.fromArray(FLOATS, center, channel))
                .fma(
                    FloatVector.fromArray(FLOATS, gradSlope, channel),
                    FloatVector.fromArray(FLOATS, gradOffset, channel));
        FloatVector.fromArray(FLOATS, gradient, pixel + channel)
            .fma(FloatVector.fromArray(FLOATS, scale, channel), correction)
            .intoArray(gradient, pixel + channel);
      }
    }
  }
}
