package io.trainyard.engine.targets;

import io.trainyard.data.item.Batch;

/** Compares the answers of a network with the labels, batch by batch. Not thread-safe. */
public interface Evaluator {
  /**
   * Adds the answers for a batch.
   *
   * @param outputs {@link Target#outputSize} numbers for each item, item by item
   */
  void add(Batch batch, float[] outputs);

  EvaluationResult result();
}
