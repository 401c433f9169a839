package io.trainyard.simd;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;

import java.util.Arrays;
import jdk.incubator.vector.FloatVector;

/**
 * Elementwise operations on arrays. They read and write whole vectors, so arrays need padding. All
 * of them keep NaN, which shows that training has diverged.
 */
public final class Elementwise {
  /** Beyond this argument, the approximation of tanh is 1 as a float. */
  private static final float SATURATION = 4.97f * 2;

  private static final float[] ZEROS = new float[1024];

  private Elementwise() {}

  /**
   * Fills a range with zeros, several times as fast as {@link Arrays#fill}. It needs no padding.
   */
  public static void zero(float[] values, int from, int length) {
    for (int done = 0; done < length; done += ZEROS.length) {
      System.arraycopy(ZEROS, 0, values, from + done, Math.min(ZEROS.length, length - done));
    }
  }

  /** Computes {@code sum += source}. */
  public static void add(float[] source, float[] sum, int from, int to) {
    for (int i = from; i < to; i += LANES) {
      FloatVector term = FloatVector.fromArray(FLOATS, source, i);
      FloatVector.fromArray(FLOATS, sum, i).add(term).intoArray(sum, i);
    }
  }

  /** Computes {@code sum += factor * source}. */
  public static void addScaled(float factor, float[] source, float[] sum, int length) {
    for (int i = 0; i < length; i += LANES) {
      FloatVector term = FloatVector.fromArray(FLOATS, source, i).mul(factor);
      FloatVector.fromArray(FLOATS, sum, i).add(term).intoArray(sum, i);
    }
  }

  /** Computes {@code values *= factors}. */
  public static void multiply(float[] factors, float[] values, int length) {
    for (int i = 0; i < length; i += LANES) {
      FloatVector factor = FloatVector.fromArray(FLOATS, factors, i);
      FloatVector.fromArray(FLOATS, values, i).mul(factor).intoArray(values, i);
    }
  }

  /** Computes {@code destination = left * right + addends}. Any of the arrays may be the same. */
  public static void multiplyAdd(
      float[] left, float[] right, float[] addends, float[] destination, int length) {
    for (int i = 0; i < length; i += LANES) {
      FloatVector factor = FloatVector.fromArray(FLOATS, right, i);
      FloatVector term = FloatVector.fromArray(FLOATS, addends, i);
      FloatVector.fromArray(FLOATS, left, i).fma(factor, term).intoArray(destination, i);
    }
  }

  /**
   * Sets values whose magnitude is below the limit to zero. Values that shrink from step to step
   * would otherwise become subnormal, with which processors compute a hundred times more slowly.
   */
  static void flushToZero(float[] values, int length, float limit) {
    for (int i = 0; i < length; i += LANES) {
      FloatVector value = FloatVector.fromArray(FLOATS, values, i);
      value.blend(0f, value.abs().lt(limit)).intoArray(values, i);
    }
  }

  static void tanh(float[] source, float[] destination, int from, int to) {
    scaledTanh(source, destination, from, to, 1, 1, 0);
  }

  /** Computes {@code 1 / (1 + exp(-x))}, which equals {@code 0.5 + 0.5 * tanh(0.5 * x)}. */
  static void sigmoid(float[] source, float[] destination, int from, int to) {
    scaledTanh(source, destination, from, to, 0.5f, 0.5f, 0.5f);
  }

  /** Computes {@code sigmoid(slope * x)}. */
  static void sigmoid(float[] source, float slope, float[] destination, int length) {
    scaledTanh(source, destination, 0, length, 0.5f * slope, 0.5f, 0.5f);
  }

  /**
   * Computes {@code offset + scale * tanh(slope * x)} with an error of at most 3e-7. Lambert's
   * continued fraction gives p / q, the tanh of half the argument, and the double-angle formula
   * gives the result. The Vector API's own tanh is not used, because its last bits change once it
   * is compiled.
   */
  private static void scaledTanh(
      float[] source,
      float[] destination,
      int from,
      int to,
      float slope,
      float scale,
      float offset) {
    for (int i = from; i < to; i += LANES) {
      FloatVector x = FloatVector.fromArray(FLOATS, source, i).mul(0.5f * slope);
      FloatVector s = x.mul(x);
      FloatVector p = s.add(378f).fma(s, FloatVector.broadcast(FLOATS, 17325f));
      p = p.fma(s, FloatVector.broadcast(FLOATS, 135135f)).mul(x);
      FloatVector q = s.mul(28f).add(3150f).fma(s, FloatVector.broadcast(FLOATS, 62370f));
      q = q.fma(s, FloatVector.broadcast(FLOATS, 135135f));
      // Clamping the result instead of the argument shortens the chain of dependent instructions.
      p.mul(2 * scale)
          .mul(q)
          .div(p.fma(p, q.mul(q)))
          .add(offset)
          .blend(offset + scale, FloatVector.broadcast(FLOATS, SATURATION / 2).lt(x))
          .blend(offset - scale, x.lt(-SATURATION / 2))
          .intoArray(destination, i);
    }
  }
}
