package io.trainyard.engine.targets;

import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.data.item.Batch;
import org.deeplearning4j.nn.conf.layers.OutputLayer;
import org.nd4j.linalg.lossfunctions.ILossFunction;

/**
 * What a network predicts. It decides how labels are encoded, which layer and loss end the network,
 * and how answers are scored; the rest of the engine only passes numbers and scores on. Immutable.
 */
public sealed interface Target permits Classes {
  /** The numbers in the network's answer for one item. */
  int outputs();

  /** What scores measure. */
  ScoreMetric metric();

  /** The loss of a network that knows nothing and says so. */
  double guessingLoss();

  /** The last layer, with its activation and loss. */
  OutputLayer.Builder outputLayer();

  /**
   * Encodes the labels of a batch.
   *
   * @param answers receives the perfect answers, item by item
   */
  void encode(Batch batch, float[] answers);

  /** The loss of the last layer if items count as much as their classes' weights say. */
  ILossFunction weightedLoss(float[] classWeights);

  /**
   * Does what the activation of the last layer does: turns an item's sums into its answer, in
   * place.
   */
  void activate(float[] sums, int from);

  /**
   * Returns the loss of an item, and turns its answer into the error of the last layer's sums.
   *
   * @param weight multiplies both
   */
  double lossAndError(Batch batch, int item, float weight, float[] answer);

  /** The score of one batch. */
  Score score(Batch batch, float[] answers);

  Evaluator newEvaluator();
}
