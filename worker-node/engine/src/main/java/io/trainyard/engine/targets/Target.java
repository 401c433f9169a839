package io.trainyard.engine.targets;

import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.data.item.Batch;
import org.deeplearning4j.nn.conf.layers.OutputLayer;

/**
 * What a network predicts. It decides how labels are encoded, which layer and loss end the network,
 * and how answers are scored; the rest of the engine only passes numbers and scores on. Immutable.
 */
public sealed interface Target permits Classes {
  /** The numbers in the network's answer for one item. */
  int outputs();

  /** What scores measure. */
  ScoreMetric metric();

  /** The last layer, with its activation and loss. */
  OutputLayer.Builder outputLayer();

  /**
   * Encodes the labels of a batch.
   *
   * @param answers receives the perfect answers, item by item
   */
  void encode(Batch batch, float[] answers);

  Evaluator newEvaluator();
}
