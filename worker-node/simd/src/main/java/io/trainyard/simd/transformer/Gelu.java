package io.trainyard.simd.transformer;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;

import jdk.incubator.vector.FloatVector;

/**
 * The activation {@code gelu(x) = x Φ(x)}, where Φ is the distribution function of the standard
 * normal distribution. Its derivative is {@code Φ(x) + x Φ'(x)}. The tail 1 - Φ(|x|) is
 * approximated as 1 / (2 p¹⁶) for a polynomial p of |x| (Abramowitz and Stegun, 26.2.19), so
 * neither needs an exponential function.
 */
final class Gelu {
  private static final float D1 = 0.049867347f;
  private static final float D2 = 0.021141006f;
  private static final float D3 = 0.0032776264f;
  private static final float D4 = 3.80036e-5f;
  private static final float D5 = 4.88906e-5f;
  private static final float D6 = 5.383e-6f;

  /** Beyond this magnitude, the tail is negligible, and would lead to slow subnormal numbers. */
  private static final float LIMIT = 6;

  private Gelu() {}

  /** Writes the activations, and the derivative of each. */
  static void forward(float[] input, float[] output, float[] derivatives, int length) {
    for (int i = 0; i < length; i += LANES) {
      FloatVector x = FloatVector.fromArray(FLOATS, input, i);
      FloatVector magnitude = x.abs();
      magnitude = magnitude.blend(LIMIT, FloatVector.broadcast(FLOATS, LIMIT).lt(magnitude));
      FloatVector p = magnitude.mul(D6).add(D5);
      p = p.fma(magnitude, FloatVector.broadcast(FLOATS, D4));
      p = p.fma(magnitude, FloatVector.broadcast(FLOATS, D3));
      p = p.fma(magnitude, FloatVector.broadcast(FLOATS, D2));
      p = p.fma(magnitude, FloatVector.broadcast(FLOATS, D1));
      FloatVector inverse =
          FloatVector.broadcast(FLOATS, 1f)
              .div(p.fma(magnitude, FloatVector.broadcast(FLOATS, 1f)));
      FloatVector power = inverse.mul(inverse);
      power = power.mul(power);
      power = power.mul(power);
      FloatVector tail = power.mul(0.5f).mul(power);
      tail.mul(inverse).intoArray(derivatives, i);
      FloatVector.broadcast(FLOATS, 1f).sub(tail).blend(tail, x.lt(0f)).intoArray(output, i);
    }
    finish(input, output, derivatives, length);
  }

  /** Expects Φ(x) in {@code output} and tail / p in {@code derivatives}. Φ' is 16 p' tail / p. */
  private static void finish(float[] input, float[] output, float[] derivatives, int length) {
    for (int i = 0; i < length; i += LANES) {
      FloatVector x = FloatVector.fromArray(FLOATS, input, i);
      FloatVector magnitude = x.abs();
      magnitude = magnitude.blend(LIMIT, FloatVector.broadcast(FLOATS, LIMIT).lt(magnitude));
      FloatVector pDerivative = magnitude.mul(16 * 6 * D6).add(16 * 5 * D5);
      pDerivative = pDerivative.fma(magnitude, FloatVector.broadcast(FLOATS, 16 * 4 * D4));
      pDerivative = pDerivative.fma(magnitude, FloatVector.broadcast(FLOATS, 16 * 3 * D3));
      pDerivative = pDerivative.fma(magnitude, FloatVector.broadcast(FLOATS, 16 * 2 * D2));
      pDerivative = pDerivative.fma(magnitude, FloatVector.broadcast(FLOATS, 16 * D1));
      FloatVector cdf = FloatVector.fromArray(FLOATS, output, i);
      FloatVector.fromArray(FLOATS, derivatives, i)
          .mul(pDerivative)
          .fma(x, cdf)
          .intoArray(derivatives, i);
      x.mul(cdf).intoArray(output, i);
    }
  }
}
