package io.trainyard.simd.optimizer;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;
import static io.trainyard.simd.optimizer.StepFactors.MIN_MAGNITUDE;

import jdk.incubator.vector.FloatVector;

/**
 * Stochastic gradient descent with Nesterov momentum. Its state is the velocity of each parameter.
 *
 * <pre>
 * g        = gradientScale * gradient + l2 * w
 * velocity = momentum * velocity - stepSize * g
 * w        = decayFactor * w + momentum * velocity - stepSize * g
 * </pre>
 */
public record Sgd(double momentum) implements UpdateRule {
  @Override
  public double biasCorrection(long iteration) {
    return 1;
  }

  @Override
  public void update(
      StepFactors factors, float[] gradients, int from, ParameterArrays at, int length) {
    float momentum = (float) this.momentum;
    FloatVector scale = FloatVector.broadcast(FLOATS, factors.gradientScale);
    for (int i = 0; i < length; i += LANES) {
      FloatVector value = FloatVector.fromArray(FLOATS, at.values, at.valueOffset + i);
      FloatVector g =
          FloatVector.fromArray(FLOATS, gradients, from + i).fma(scale, value.mul(factors.l2));
      FloatVector descent = g.blend(0f, g.abs().lt(MIN_MAGNITUDE)).mul(-factors.stepSize);
      FloatVector velocity =
          FloatVector.fromArray(FLOATS, at.state, at.firstMomentOffset + i)
              .mul(momentum)
              .add(descent);
      velocity
          .blend(0f, velocity.abs().lt(MIN_MAGNITUDE))
          .intoArray(at.state, at.firstMomentOffset + i);
      value = value.mul(factors.decayFactor).blend(0f, value.abs().lt(MIN_MAGNITUDE));
      value.add(velocity.mul(momentum).add(descent)).intoArray(at.values, at.valueOffset + i);
    }
  }
}
