package io.trainyard.engine.targets;

import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.data.item.Batch;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.nd4j.linalg.lossfunctions.ILossFunction;

/**
 * What training needs to know of a task: how labels become targets, the loss, the metric and the
 * calibration. Folds, heat maps and most of the assessment need an {@link ItemTarget}.
 * Implementations are immutable.
 */
public interface Target {
  /** Returns the number of outputs for one item. */
  int outputSize();

  /** Returns about how many values a {@link #prediction} has. */
  default int predictionSize() {
    return outputSize();
  }

  /**
   * Returns what is kept of one item's activated outputs, which have the shape (item, {@link
   * #outputSize}).
   */
  default float[] prediction(float[] outputs, int item) {
    return Arrays.copyOfRange(outputs, item * outputSize(), (item + 1) * outputSize());
  }

  ScoreMetric metric();

  /** Returns the loss of a network that has no information, such as uniform probabilities. */
  double baselineLoss();

  /**
   * Returns the Tweedie deviance if predictions are expected values of a skewed amount. Models must
   * then be compared by this loss, because the mean absolute error favours the median.
   */
  default Optional<TweedieLoss> deviance() {
    return Optional.empty();
  }

  /**
   * Encodes the labels of a batch as the targets of the loss.
   *
   * @param targets receives them with the shape (item, {@link #outputSize})
   */
  void encodeTargets(Batch batch, float[] targets);

  /**
   * Applies the output activation in place to the logits of one item, which start at the offset.
   */
  void activate(float[] logits, int offset);

  /**
   * Returns the loss of one item, and replaces its activated outputs with the gradient of that loss
   * with respect to the logits.
   *
   * @param weight multiplies both the loss and the gradient
   */
  double lossAndGradient(Batch batch, int item, float weight, float[] outputs);

  /** Returns the metric of one batch, whose outputs have the shape (item, {@link #outputSize}). */
  Score score(Batch batch, float[] outputs);

  Evaluator newEvaluator();

  /** Returns the number of classes for single-label classification, and 0 for other tasks. */
  default int classCount() {
    return 0;
  }

  /** Returns the fraction of each target that training spreads evenly over all classes. */
  default float labelSmoothing() {
    return 0;
  }

  default Target withoutSmoothing() {
    return this;
  }

  /** Returns the loss that replaces that of DL4J's last layer, if DL4J lacks the right one. */
  default Optional<ILossFunction> dl4jLoss() {
    return Optional.empty();
  }

  /** Returns DL4J's loss with a weight for each class, if the task can weigh its classes. */
  default Optional<ILossFunction> weightedLoss(float[] classWeights) {
    return Optional.empty();
  }

  /** Returns the ONNX operator that activates the outputs; empty if they stay as they are. */
  default Optional<String> onnxActivation() {
    return Optional.empty();
  }

  /** Returns the stratum of each item for stratified folds. */
  default int[] strata(int items, IntFunction<double[]> labelOf) {
    return new int[items];
  }

  /** Returns this target if each item has one prediction that can be scored by itself. */
  default Optional<ItemTarget> perItem() {
    return Optional.empty();
  }

  /** Fits a calibration for the model that made these predictions. It needs at least one. */
  Calibration calibrate(List<HeldOutPrediction> heldOut);

  /** Returns the result on the test split after calibration, which changes it for some tasks. */
  default EvaluationResult calibratedTestResult(
      EvaluationResult test, List<HeldOutPrediction> heldOut, Calibration calibration) {
    return test;
  }

  /** Returns the targets for a label that consists of one value. */
  default float[] targetsFor(double label) {
    Batch item = new Batch(1, new int[0]);
    item.add(new float[0]);
    item.labels()[0] = label;
    float[] targets = new float[outputSize()];
    encodeTargets(item, targets);
    return targets;
  }

  default EvaluationResult evaluate(List<HeldOutPrediction> predictions) {
    Evaluator evaluator = newEvaluator();
    Batch label = new Batch(1, new int[0]);
    label.add(new float[0]);
    for (HeldOutPrediction item : predictions) {
      label.setOnlyLabel(item.label());
      evaluator.add(label, item.outputs());
    }
    return evaluator.result();
  }

  /** Returns whether a calibration to the test items would flatter the score on them. */
  default boolean calibrationChangesScore() {
    return false;
  }
}
