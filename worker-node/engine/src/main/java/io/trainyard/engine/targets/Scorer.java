package io.trainyard.engine.targets;

import io.trainyard.contract.score.AssessedItem;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.ConfusionCell;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.ItemPage;
import io.trainyard.contract.score.NumberErrors;
import io.trainyard.contract.score.RareClass;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.score.ThresholdCurve;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Scores the predictions of one trained model for its assessment. Classification, regression and
 * multi-label classification each implement it; the default methods are analyses that not all of
 * them offer. Implementations are immutable.
 *
 * <p>An {@link Evaluator} measures a network during the training. A scorer works afterwards, on
 * calibrated predictions that it keeps item by item.
 */
public interface Scorer {
  /** A smaller gap between the training and the held-out score is not reported as overfitting. */
  double MIN_OVERFITTING_GAP = 0.1;

  /**
   * What averaging several networks gains on one item. The gain of many items is the sum of their
   * improvements divided by the sum of their scales.
   */
  record Gain(double improvement, double scale) {}

  /**
   * Pairs a prediction with its label. The other methods accept only results of this method.
   *
   * @param outputs the outputs of the model's networks before calibration
   */
  ScoredPrediction score(ItemPosition position, double[] label, float[] outputs);

  default List<ScoredPrediction> scoreAll(List<HeldOutPrediction> predictions) {
    return predictions.stream()
        .map(item -> score(item.position(), item.label(), item.outputs()))
        .toList();
  }

  /** Returns a scorer that does not flatter the predictions to which the calibration was fitted. */
  default Scorer crossFitted(List<HeldOutPrediction> heldOut) {
    return this;
  }

  /** Returns the error of predicting one label where the other is correct. */
  double labelDistance(double[] label, double[] other);

  /**
   * Returns the score with its baseline and its confidence interval. It needs at least one
   * prediction.
   */
  Estimate estimate(List<ScoredPrediction> predictions, double effectiveSampleSize);

  /** Returns the squared error of a typical mistake among items with this mean error. */
  double squaredErrorOfMistake(double meanError);

  /** Compares the mean of the networks with the single networks on one item. */
  Gain ensembleGain(ItemPosition position, double[] label, List<float[]> memberOutputs);

  /**
   * Returns whether the predictions are significantly related to the labels. That can be so even if
   * the score does not beat the baseline.
   */
  boolean beatsChance(List<ScoredPrediction> predictions);

  /** Returns the mistakes in the order in which users see them. */
  Stream<ScoredPrediction> worstMistakes(List<ScoredPrediction> predictions);

  /**
   * Returns the predictions that suggest a wrong label, the most confident first.
   *
   * @param heldOut the held-out ones among the predictions, which show what mistakes are usual; at
   *     least one
   */
  Stream<ScoredPrediction> doubtfulLabels(
      List<ScoredPrediction> predictions, List<ScoredPrediction> heldOut);

  /** Formats a prediction and its label for users. */
  AssessedItem describe(ScoredPrediction prediction, List<AssessedItem.Place> similar);

  /** Formats predictions for users, each with the items that are known to be similar. */
  default ItemPage describeAll(
      List<ScoredPrediction> predictions,
      Map<AssessedItem.Place, List<AssessedItem.Place>> similar) {
    return ItemPage.of(
        predictions.stream()
            .map(item -> describe(item, similar.getOrDefault(item.position().place(), List.of())))
            .toList());
  }

  /**
   * Reports that the error on training items is much lower, unless the gap is too small to matter.
   */
  Optional<Finding> overfitting(Remedy remedy, double trainingError, double heldOutError);

  /** Reports a class or tag that is so rare that the model misses it. */
  default Optional<Finding> rareLabelMissed(List<ScoredPrediction> predictions, Estimate estimate) {
    return Optional.empty();
  }

  /**
   * Returns the recall and precision of a single rare class for the verdict, or null.
   *
   * @param groupOf gives items that are not independent the same number
   */
  default @Nullable RareClass rareClass(
      List<ScoredPrediction> predictions, ToIntFunction<ItemPosition> groupOf) {
    return null;
  }

  /** Reports two classes that the model cannot tell apart. */
  default Optional<Finding> labelsConfused(List<ScoredPrediction> predictions) {
    return Optional.empty();
  }

  /** Returns the precision and recall of each class or tag. */
  default List<ClassFigures> classMetrics(List<ScoredPrediction> predictions) {
    return List.of();
  }

  default List<ConfusionCell> confusionMatrix(List<ScoredPrediction> predictions) {
    return List.of();
  }

  default @Nullable ThresholdCurve thresholdCurve(List<ScoredPrediction> predictions) {
    return null;
  }

  /** Returns the actual and predicted values of some items for a scatter plot. */
  default List<NumberErrors.Point> scatterPoints(List<ScoredPrediction> predictions) {
    return List.of();
  }
}
