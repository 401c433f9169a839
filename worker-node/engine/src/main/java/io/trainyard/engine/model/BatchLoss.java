package io.trainyard.engine.model;

import io.trainyard.data.item.Batch;
import io.trainyard.engine.targets.Target;
import org.jspecify.annotations.Nullable;

/** The loss of one batch. Several threads may add different items. */
final class BatchLoss {
  private final Target target;
  private final Batch batch;
  private final float @Nullable [] classWeights;
  private final float[] answers;
  private final double[] losses;

  BatchLoss(Target target, Batch batch, float @Nullable [] classWeights) {
    this.target = target;
    this.batch = batch;
    this.classWeights = classWeights;
    this.answers = new float[batch.items() * target.outputs()];
    this.losses = new double[batch.items()];
  }

  /** Turns the sums of the last layer for an item into their gradient, in place. */
  void backward(int item, float[] output) {
    float weight = classWeights == null ? 1 : classWeights[batch.classOf(item)];
    target.activate(output, 0);
    System.arraycopy(output, 0, answers, item * target.outputs(), target.outputs());
    losses[item] = target.lossAndError(batch, item, weight, output);
  }

  Computation.StepResult result() {
    double sum = 0;
    for (double loss : losses) {
      sum += loss;
    }
    return new Computation.StepResult(sum / batch.items(), target.score(batch, answers));
  }
}
