package io.trainyard.simd;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;

import io.trainyard.simd.OptimizerStep.Adam;
import io.trainyard.simd.OptimizerStep.Group;
import io.trainyard.simd.OptimizerStep.Nesterov;
import java.nio.FloatBuffer;
import jdk.incubator.vector.FloatVector;

/** Applies one step of the optimizer to each piece of the gradient that it receives. */
final class ParameterUpdate implements GradientReceiver {
  /** The four arrays fit into the processor's first cache. */
  private static final int STRETCH = 1024;

  /** Products of such numbers, also with a small rate, are not yet subnormal. */
  private static final float SMALLEST = 1e-16f;

  private final FloatBuffer parameters;
  private final FloatBuffer state;
  private final OptimizerStep step;
  private final float perItem;
  private final double correction;
  private final float[] gradients = new float[STRETCH];
  private final float[] values = new float[STRETCH];
  private final float[] means = new float[STRETCH];
  private final float[] squares = new float[STRETCH];

  ParameterUpdate(FloatBuffer parameters, FloatBuffer state, OptimizerStep step, int items) {
    this.parameters = parameters;
    this.state = state;
    this.step = step;
    this.perItem = 1f / items;
    this.correction = biasCorrection(step);
  }

  /** Adam's moments start at zero. StrictMath gives the same bits on every computer. */
  private static double biasCorrection(OptimizerStep step) {
    double steps = step.iteration() + 1.0;
    return step.rule() instanceof Adam adam
        ? Math.sqrt(1 - StrictMath.pow(adam.beta2(), steps))
            / (1 - StrictMath.pow(adam.beta1(), steps))
        : 1;
  }

  @Override
  public void accept(int parameter, float[] gradient, int from, int length, boolean weights) {
    Group group = groupOf(parameter);
    for (int done = 0; done < length; done += STRETCH) {
      int stretch = Math.min(STRETCH, length - done);
      System.arraycopy(gradient, from + done, gradients, 0, stretch);
      update(group, parameter + done, stretch, weights);
    }
  }

  private Group groupOf(int parameter) {
    int index = 0;
    while (step.groups().get(index).end() <= parameter) {
      index++;
    }
    return step.groups().get(index);
  }

  private void update(Group group, int first, int length, boolean weights) {
    double learningRate = step.learningRate() * group.rateFactor();
    float rate = (float) (learningRate * correction);
    int firstMean = step.rule() instanceof Adam ? group.first() + first : first;
    parameters.get(first, values, 0, length);
    state.get(firstMean, means, 0, length);
    regularise(
        length,
        weights ? (float) step.l2() : 0,
        weights ? (float) (1 - learningRate * step.decay()) : 1);
    if (step.rule() instanceof Adam adam) {
      state.get(group.end() + first, squares, 0, length);
      updateMoments(length, (float) adam.beta1(), (float) adam.beta2(), 1f / adam.parts());
      stepByMoments(length, rate, (float) adam.epsilon());
      state.put(group.end() + first, squares, 0, length);
    } else if (step.rule() instanceof Nesterov nesterov) {
      stepByVelocity(length, rate, (float) nesterov.momentum());
    }
    state.put(firstMean, means, 0, length);
    parameters.put(first, values, 0, length);
  }

  private void regularise(int length, float l2, float kept) {
    FloatVector share = FloatVector.broadcast(FLOATS, perItem);
    for (int i = 0; i < length; i += LANES) {
      FloatVector value = FloatVector.fromArray(FLOATS, values, i);
      FloatVector gradient = FloatVector.fromArray(FLOATS, gradients, i).fma(share, value.mul(l2));
      gradient.blend(0f, gradient.abs().lt(SMALLEST)).intoArray(gradients, i);
      value.mul(kept).blend(0f, value.abs().lt(SMALLEST)).intoArray(values, i);
    }
  }

  /** The mean stands for the true gradient; of what the square has beyond that, a share counts. */
  private void updateMoments(int length, float beta1, float beta2, float share) {
    for (int i = 0; i < length; i += LANES) {
      FloatVector gradient = FloatVector.fromArray(FLOATS, gradients, i);
      FloatVector mean =
          FloatVector.fromArray(FLOATS, means, i).mul(beta1).add(gradient.mul(1 - beta1));
      FloatVector square = FloatVector.fromArray(FLOATS, squares, i).mul(beta2);
      square = gradient.fma(gradient.mul((1 - beta2) * share), square);
      square = mean.fma(mean.mul((1 - beta2) * (1 - share)), square);
      mean.blend(0f, mean.abs().lt(SMALLEST)).intoArray(means, i);
      square.blend(0f, square.lt(SMALLEST * SMALLEST)).intoArray(squares, i);
    }
  }

  private void stepByMoments(int length, float rate, float epsilon) {
    for (int i = 0; i < length; i += LANES) {
      FloatVector size = FloatVector.fromArray(FLOATS, squares, i).sqrt().add(epsilon);
      FloatVector change = FloatVector.fromArray(FLOATS, means, i).mul(rate).div(size);
      FloatVector.fromArray(FLOATS, values, i).sub(change).intoArray(values, i);
    }
  }

  private void stepByVelocity(int length, float rate, float momentum) {
    for (int i = 0; i < length; i += LANES) {
      FloatVector descent = FloatVector.fromArray(FLOATS, gradients, i).mul(-rate);
      FloatVector velocity = FloatVector.fromArray(FLOATS, means, i).mul(momentum).add(descent);
      velocity.blend(0f, velocity.abs().lt(SMALLEST)).intoArray(means, i);
      FloatVector.fromArray(FLOATS, values, i)
          .add(velocity.mul(momentum).add(descent))
          .intoArray(values, i);
    }
  }
}
