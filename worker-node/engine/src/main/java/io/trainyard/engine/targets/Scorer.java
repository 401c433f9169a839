package io.trainyard.engine.targets;

import io.trainyard.contract.score.AssessedItem;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.ConfusionCell;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.NumberErrors;
import io.trainyard.contract.score.RareClass;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.score.ThresholdCurve;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Judges the answers of one model: all that an assessment must know about its kind of label. The
 * methods with a default are extras that a kind need not offer. Immutable.
 */
public interface Scorer {
  /** A smaller difference between the shares of right answers is not worth a finding. */
  double MIN_OVERFITTING_GAP = 0.1;

  /**
   * What the mean of several networks gains on one item.
   *
   * @param whole what the gain is a share of
   */
  record Gain(double improvement, double scale) {}

  /**
   * Puts an answer beside its label. The other methods take only such answers.
   *
   * @param outputs of the model's networks, not calibrated
   */
  ScoredPrediction score(ItemPosition position, double[] label, float[] outputs);

  /** The error of answering with one label where the other is right. */
  double labelDistance(double[] label, double[] other);

  /** With the baseline, and the interval of so many independent items. Needs an answer. */
  Estimate estimate(List<ScoredPrediction> predictions, double effectiveSampleSize);

  /** The square of the error that a bad item has, among items with this mean error. */
  double squaredErrorOfMistake(double meanError);

  /** Takes the outputs of each network for one item. */
  Gain ensembleGain(ItemPosition position, double[] label, List<float[]> memberOutputs);

  /** Whether the answers clearly tell more than guessing, whatever the estimate says. */
  boolean beatsChance(List<ScoredPrediction> predictions);

  /** The mistakes in the order in which users see them. */
  Stream<ScoredPrediction> worstMistakes(List<ScoredPrediction> predictions);

  /**
   * The answers that contradict their labels firmly, the firmest first.
   *
   * @param heldOut those of them that show which mistakes are usual; at least one
   */
  Stream<ScoredPrediction> doubtfulLabels(List<ScoredPrediction> predictions, List<ScoredPrediction> heldOut);

  /** The answer in the words and digits that users see. */
  AssessedItem describe(ScoredPrediction prediction, List<AssessedItem.Place> similar);

  /** The finding for a model that does much better on learned items, if that is worth telling. */
  Optional<Finding> overfitting(Remedy remedy, double trainingError, double heldOutError);

  /** A finding about a label that is too rare to be learned. */
  default Optional<Finding> rareLabelMissed(List<ScoredPrediction> predictions, Estimate estimate) {
    return Optional.empty();
  }

  /** For the verdict; the items of one group are not independent. */
  default @Nullable RareClass rareClass(
      List<ScoredPrediction> predictions, ToIntFunction<ItemPosition> groupOf) {
    return null;
  }

  /** A finding about labels that the model cannot tell apart. */
  default Optional<Finding> labelsConfused(List<ScoredPrediction> predictions) {
    return Optional.empty();
  }

  /** Precision and recall of each class. */
  default List<ClassFigures> classMetrics(List<ScoredPrediction> predictions) {
    return List.of();
  }

  default List<ConfusionCell> confusionMatrix(List<ScoredPrediction> predictions) {
    return List.of();
  }

  default @Nullable ThresholdCurve thresholdCurve(List<ScoredPrediction> predictions) {
    return null;
  }

  /** True and predicted numbers of some items. */
  default List<NumberErrors.Point> scatterPoints(List<ScoredPrediction> predictions) {
    return List.of();
  }
}
