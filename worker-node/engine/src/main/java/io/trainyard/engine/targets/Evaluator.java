package io.trainyard.engine.targets;

import io.trainyard.data.item.Batch;

/** Accumulates the loss and the metric of a network batch by batch. It is not thread-safe. */
public interface Evaluator {
  /**
   * Adds the outputs for a batch.
   *
   * @param outputs the activated outputs of the network, with the shape (item, {@link
   *     Target#outputSize})
   */
  void add(Batch batch, float[] outputs);

  EvaluationResult result();
}
