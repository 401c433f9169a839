package io.trainyard.engine.targets;

import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.data.item.Batch;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.deeplearning4j.nn.conf.layers.OutputLayer;

/**
 * What a network predicts. It decides how labels are encoded, which layer and loss end the network,
 * and how answers are scored; the rest of the engine only passes numbers and scores on. Immutable.
 */
public interface Target {
  /** The numbers in the network's answer for one item. */
  int outputSize();

  /** What scores measure. */
  ScoreMetric metric();

  /** The loss of a network that knows nothing and says so. */
  double baselineLoss();

  /**
   * Present if answers are expected values of a skewed amount. Only this loss can then choose among
   * them: the score favours typical values.
   */
  default Optional<TweedieDeviance> deviance() {
    return Optional.empty();
  }

  /** The last layer, with its activation and loss. */
  OutputLayer.Builder outputLayer();

  /**
   * Encodes the labels of a batch.
   *
   * @param outputs receives the perfect answers or what the {@link #deviance} takes, item by item
   */
  void encodeTargets(Batch batch, float[] outputs);

  /**
   * Does what the activation of the last layer does: turns an item's sums into its answer, in
   * place.
   */
  void activate(float[] logits, int offset);

  /**
   * Returns the loss of an item, and turns its answer into the error of the last layer's sums.
   *
   * @param weight multiplies both
   */
  double lossAndGradient(Batch batch, int item, float weight, float[] outputs);

  /** The score of one batch. */
  Score score(Batch batch, float[] outputs);

  Evaluator newEvaluator();

  /** Of how many classes each label is exactly one; 0 if labels are something else. */
  int classCount();

  /** For each item its stratum, of which each fold gets an even part. */
  int[] strata(int items, IntFunction<double[]> labelOf);

  /** Whether neighbouring strata are alike. */
  boolean hasOrderedStrata();

  /** Calibrates the network, or the mean of networks, that gave these answers; at least one. */
  Calibration calibrate(List<HeldOutPrediction> heldOut);

  /** Calibrates the mean of several networks by the answers of single ones. */
  Calibration calibrateEnsemble(List<HeldOutPrediction> outOfFold, EnsemblePredictions ensemble);

  /** The judge of the answers of a model with this calibration. */
  Scorer scorer(List<String> classNames, Calibration calibration);

  /** The result of the finished model on the test split, if its calibration can change that. */
  default EvaluationResult calibratedTestResult(
      EvaluationResult test, List<HeldOutPrediction> heldOut, Calibration calibration) {
    return test;
  }

  /** What {@link #encodeTargets} gives for a label of one value. */
  default float[] targetsFor(double label) {
    Batch item = new Batch(1, new int[0]);
    item.add(new float[0]);
    item.labels()[0] = label;
    float[] outputs = new float[outputSize()];
    encodeTargets(item, outputs);
    return outputs;
  }

  /** Evaluates answers that were kept with their labels. */
  default EvaluationResult evaluate(List<HeldOutPrediction> outputs) {
    Evaluator evaluator = newEvaluator();
    Batch label = new Batch(1, new int[0]);
    label.add(new float[0]);
    for (HeldOutPrediction item : outputs) {
      label.setOnlyLabel(item.label());
      evaluator.add(label, item.outputs());
    }
    return evaluator.result();
  }
}
