package io.trainyard.simd.optimizer;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;

import io.trainyard.simd.optimizer.OptimizerStep.Adam;
import io.trainyard.simd.optimizer.OptimizerStep.Group;
import io.trainyard.simd.optimizer.OptimizerStep.Nesterov;
import jdk.incubator.vector.FloatVector;

/**
 * One step of the optimizer for the weights or the biases of a group. It takes one pass, in which
 * the processor computes while it waits for the memory.
 */
public final class GroupUpdate {
  /** Products of such numbers, also with a small rate, are not yet subnormal. */
  private static final float SMALLEST = 1e-16f;

  private final OptimizerStep.Rule rule;
  private final float gradientScale;
  private final float stepSize;
  private final float l2;
  private final float decayFactor;

  /** Where the numbers of consecutive parameters start. Nesterov's velocities are its means. */
  @SuppressWarnings("ArrayRecordComponent")
  public record Numbers(
      float[] values, int firstValue, float[] state, int firstMean, int firstSquare) {}

  private GroupUpdate(
      OptimizerStep step, Group group, double correction, int batchSize, boolean decays) {
    double learningRate = step.learningRate() * group.rateFactor();
    this.rule = step.rule();
    this.gradientScale = (float) step.batchWeight() / batchSize;
    this.stepSize = (float) (learningRate * correction);
    this.l2 = decays ? (float) step.l2() : 0;
    this.decayFactor = decays ? (float) (1 - learningRate * step.decoupledDecay()) : 1;
  }

  /** One for each group of the step. */
  public static GroupUpdate[] of(OptimizerStep step, int batchSize, boolean decays) {
    double correction = biasCorrection(step);
    GroupUpdate[] all = new GroupUpdate[step.groups().size()];
    for (int i = 0; i < all.length; i++) {
      all[i] = new GroupUpdate(step, step.groups().get(i), correction, batchSize, decays);
    }
    return all;
  }

  /** Adam's moments start at zero. StrictMath gives the same bits on every computer. */
  private static double biasCorrection(OptimizerStep step) {
    double steps = step.iteration() + 1.0;
    return step.rule() instanceof Adam adam
        ? Math.sqrt(1 - StrictMath.pow(adam.beta2(), steps))
            / (1 - StrictMath.pow(adam.beta1(), steps))
        : 1;
  }

  /** Changes whole vectors in place. */
  public void apply(float[] gradients, int from, Numbers numbers, int length) {
    if (rule instanceof Adam adam && length > 0) {
      stepByMoments(gradients, from, numbers, length, adam);
    } else if (rule instanceof Nesterov nesterov) {
      stepByVelocity(gradients, from, numbers, length, (float) nesterov.momentum());
    }
  }

  /** The mean stands for the true gradient; of what the square has beyond that, a share counts. */
  private void stepByMoments(float[] gradients, int from, Numbers at, int length, Adam adam) {
    float beta1 = (float) adam.beta1();
    float beta2 = (float) adam.beta2();
    float epsilon = (float) adam.epsilon();
    float share = 1f / (float) adam.parts();
    FloatVector scale = FloatVector.broadcast(FLOATS, gradientScale);
    // The slow root and division of a vector follow in the next turn, when its moments are known.
    // The first turn subtracts zero.
    int previous = at.firstValue;
    FloatVector previousValue = FloatVector.fromArray(FLOATS, at.values, previous);
    FloatVector mean = FloatVector.zero(FLOATS);
    FloatVector square = FloatVector.broadcast(FLOATS, 1f);
    for (int i = 0; i < length; i += LANES) {
      previousValue
          .sub(mean.mul(stepSize).div(square.sqrt().add(epsilon)))
          .intoArray(at.values, previous);
      FloatVector value = FloatVector.fromArray(FLOATS, at.values, at.firstValue + i);
      FloatVector gradient =
          FloatVector.fromArray(FLOATS, gradients, from + i).fma(scale, value.mul(l2));
      gradient = gradient.blend(0f, gradient.abs().lt(SMALLEST));
      mean = FloatVector.fromArray(FLOATS, at.state, at.firstMean + i).mul(beta1);
      mean = mean.add(gradient.mul(1 - beta1));
      square = FloatVector.fromArray(FLOATS, at.state, at.firstSquare + i).mul(beta2);
      square = gradient.fma(gradient.mul((1 - beta2) * share), square);
      square = mean.fma(mean.mul((1 - beta2) * (1 - share)), square);
      mean = mean.blend(0f, mean.abs().lt(SMALLEST));
      square = square.blend(0f, square.lt(SMALLEST * SMALLEST));
      mean.intoArray(at.state, at.firstMean + i);
      square.intoArray(at.state, at.firstSquare + i);
      previousValue = value.mul(decayFactor).blend(0f, value.abs().lt(SMALLEST));
      previous = at.firstValue + i;
    }
    previousValue
        .sub(mean.mul(stepSize).div(square.sqrt().add(epsilon)))
        .intoArray(at.values, previous);
  }

  private void stepByVelocity(float[] gradients, int from, Numbers at, int length, float momentum) {
    FloatVector scale = FloatVector.broadcast(FLOATS, gradientScale);
    for (int i = 0; i < length; i += LANES) {
      FloatVector value = FloatVector.fromArray(FLOATS, at.values, at.firstValue + i);
      FloatVector gradient =
          FloatVector.fromArray(FLOATS, gradients, from + i).fma(scale, value.mul(l2));
      FloatVector descent = gradient.blend(0f, gradient.abs().lt(SMALLEST)).mul(-stepSize);
      FloatVector velocity =
          FloatVector.fromArray(FLOATS, at.state, at.firstMean + i).mul(momentum).add(descent);
      velocity.blend(0f, velocity.abs().lt(SMALLEST)).intoArray(at.state, at.firstMean + i);
      value = value.mul(decayFactor).blend(0f, value.abs().lt(SMALLEST));
      value.add(velocity.mul(momentum).add(descent)).intoArray(at.values, at.firstValue + i);
    }
  }
}
