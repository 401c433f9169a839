package io.trainyard.engine.model;

import io.trainyard.data.item.Batch;
import io.trainyard.engine.targets.Target;
import org.jspecify.annotations.Nullable;

/** The loss of one batch. Several threads may add different items. */
final class BatchLoss {
  private final Target target;
  private final Batch batch;
  private final float @Nullable [] classWeights;
  private final float[] outputs;
  private final double[] losses;

  BatchLoss(Target target, Batch batch, float @Nullable [] classWeights) {
    this.target = target;
    this.batch = batch;
    this.classWeights = classWeights;
    this.outputs = new float[batch.items() * target.outputSize()];
    this.losses = new double[batch.items()];
  }

  /** Turns the sums of the last layer for an item into their gradient, in place. */
  void backward(int item, float[] logits) {
    float weight = classWeights == null ? 1 : classWeights[batch.classOf(item)];
    target.activate(logits, 0);
    System.arraycopy(logits, 0, outputs, item * target.outputSize(), target.outputSize());
    losses[item] = target.lossAndGradient(batch, item, weight, logits);
  }

  Computation.StepResult result() {
    double sum = 0;
    for (double loss : losses) {
      sum += loss;
    }
    return new Computation.StepResult(sum / batch.items(), target.score(batch, outputs));
  }
}
