package io.trainyard.engine.model;

import io.trainyard.data.item.Batch;
import io.trainyard.engine.targets.Target;
import org.jspecify.annotations.Nullable;

/**
 * Computes the loss of a batch and its gradient with respect to the logits, between the forward and
 * the backward pass. The {@link Target} has the loss function. Several threads may call {@link
 * #backward} for different items.
 */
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

  /** Records an item's loss, and overwrites its logits with the gradient of that loss. */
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
