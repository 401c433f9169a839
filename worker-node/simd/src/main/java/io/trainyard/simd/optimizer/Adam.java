package io.trainyard.simd.optimizer;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;
import static io.trainyard.simd.optimizer.StepFactors.MIN_MAGNITUDE;

import jdk.incubator.vector.FloatVector;

/**
 * Adam (Kingma and Ba, 2015), and with decoupled weight decay AdamW (Loshchilov and Hutter, 2019).
 * Its state is the first moments m of a group's parameters, followed by their second moments v.
 *
 * <pre>
 * g = gradientScale * gradient + l2 * w
 * m = beta1 * m + (1 - beta1) * g
 * v = beta2 * v + (1 - beta2) * (g² / shardsPerBatch + m² * (1 - 1 / shardsPerBatch))
 * w = decayFactor * w - stepSize * m / (sqrt(v) + epsilon)
 *
 * stepSize = learningRate * sqrt(1 - beta2^t) / (1 - beta1^t), in step t = 1, 2, ...
 * </pre>
 *
 * <p>As in DL4J, the bias correction is part of the step size, so epsilon is added to the root of
 * the uncorrected v. PyTorch adds it after the correction.
 *
 * @param shardsPerBatch the size of a whole batch, divided by that of the shard on which this
 *     network trains. With 1, the formula is the usual one. A shard's gradient has so many times
 *     the variance of the batch's, which would inflate v and shorten the steps. So v estimates the
 *     square of the whole batch's gradient, with m in the place of the true gradient.
 */
public record Adam(double beta1, double beta2, double epsilon, double shardsPerBatch)
    implements UpdateRule {
  @Override
  public double biasCorrection(long iteration) {
    double t = iteration + 1.0;
    // StrictMath gives the same bits on every computer.
    return Math.sqrt(1 - StrictMath.pow(beta2, t)) / (1 - StrictMath.pow(beta1, t));
  }

  @Override
  public void update(
      StepFactors factors, float[] gradients, int from, ParameterArrays at, int length) {
    float beta1 = (float) this.beta1;
    float beta2 = (float) this.beta2;
    float epsilon = (float) this.epsilon;
    float shardFraction = 1f / (float) shardsPerBatch;
    FloatVector scale = FloatVector.broadcast(FLOATS, factors.gradientScale);
    // Each iteration finishes the vector of the iteration before, so that the slow root and
    // division need not wait for the moments. The first iteration subtracts zero.
    int previous = at.valueOffset;
    FloatVector previousValue = FloatVector.fromArray(FLOATS, at.values, previous);
    FloatVector m = FloatVector.zero(FLOATS);
    FloatVector v = FloatVector.broadcast(FLOATS, 1f);
    for (int i = 0; i < length; i += LANES) {
      previousValue
          .sub(m.mul(factors.stepSize).div(v.sqrt().add(epsilon)))
          .intoArray(at.values, previous);
      FloatVector value = FloatVector.fromArray(FLOATS, at.values, at.valueOffset + i);
      FloatVector g =
          FloatVector.fromArray(FLOATS, gradients, from + i).fma(scale, value.mul(factors.l2));
      g = g.blend(0f, g.abs().lt(MIN_MAGNITUDE));
      m = FloatVector.fromArray(FLOATS, at.state, at.firstMomentOffset + i).mul(beta1);
      m = m.add(g.mul(1 - beta1));
      v = FloatVector.fromArray(FLOATS, at.state, at.secondMomentOffset + i).mul(beta2);
      v = g.fma(g.mul((1 - beta2) * shardFraction), v);
      v = m.fma(m.mul((1 - beta2) * (1 - shardFraction)), v);
      m = m.blend(0f, m.abs().lt(MIN_MAGNITUDE));
      v = v.blend(0f, v.lt(MIN_MAGNITUDE * MIN_MAGNITUDE));
      m.intoArray(at.state, at.firstMomentOffset + i);
      v.intoArray(at.state, at.secondMomentOffset + i);
      previousValue = value.mul(factors.decayFactor).blend(0f, value.abs().lt(MIN_MAGNITUDE));
      previous = at.valueOffset + i;
    }
    previousValue
        .sub(m.mul(factors.stepSize).div(v.sqrt().add(epsilon)))
        .intoArray(at.values, previous);
  }
}
