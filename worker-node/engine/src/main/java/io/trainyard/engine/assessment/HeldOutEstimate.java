package io.trainyard.engine.assessment;

import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.RareClass;
import io.trainyard.data.item.Split;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.targets.ItemPosition;
import io.trainyard.engine.targets.SampleMean;
import io.trainyard.engine.targets.ScoredPrediction;
import io.trainyard.engine.train.TrainingJob;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The estimated score of a model, with the held-out predictions on which it is based.
 *
 * @param estimator computes such an estimate from other predictions in the same way
 */
record HeldOutEstimate(
    Estimate estimate,
    List<ScoredPrediction> predictions,
    Function<List<ScoredPrediction>, Estimate> estimator) {

  private static final int MIN_ITEMS_FOR_GROWTH = 20;
  private static final double MIN_GROWTH = 0.2;

  private static HeldOutEstimate of(
      Function<List<ScoredPrediction>, Estimate> estimator, List<ScoredPrediction> predictions) {
    return new HeldOutEstimate(estimator.apply(predictions), predictions, estimator);
  }

  /**
   * Uses the out-of-fold predictions, except in three cases in which only the test items are
   * reliable: the validation items of a single network may have chosen its epoch, a fold of a time
   * series has seen the future, and a significantly harder test set comes from another
   * distribution. Returns empty if there are no suitable predictions.
   */
  static Optional<HeldOutEstimate> of(
      FinishedTraining training, List<ScoredPrediction> all, double ensembleGain)
      throws IOException {
    Optional<HeldOutEstimate> found = choosePredictions(training, all, ensembleGain);
    return found.isEmpty() ? found : Optional.of(found.get().withDetails(training));
  }

  private HeldOutEstimate withDetails(FinishedTraining training) throws IOException {
    RareClass rare = training.scorer().rareClass(predictions, training::groupOf);
    return new HeldOutEstimate(
        estimate.withRare(rare).withSums(SumMeasurement.of(training, predictions)),
        predictions,
        estimator);
  }

  private static Optional<HeldOutEstimate> choosePredictions(
      FinishedTraining training, List<ScoredPrediction> all, double ensembleGain) {
    ConfidenceIntervalEstimator estimator =
        new ConfidenceIntervalEstimator(training::groupOf, training.scorer());
    if (training.job().trainsOnTestSplit()) {
      return Optional.of(
          HeldOutEstimate.of(sample -> estimator.ofFolds(sample, ensembleGain), all));
    }
    List<ScoredPrediction> test =
        all.stream().filter(prediction -> prediction.position().split() == Split.TEST).toList();
    List<ScoredPrediction> outOfFold =
        all.stream().filter(prediction -> prediction.position().split() != Split.TEST).toList();
    Optional<HeldOutEstimate> testEstimate =
        test.isEmpty()
            ? Optional.empty()
            : Optional.of(HeldOutEstimate.of(estimator::ofTestItems, test));
    if (test.isEmpty() && !training.hasFolds() && training.job().test().items() > 0) {
      // KnownLeaks has taken the test items out.
      return Optional.of(HeldOutEstimate.of(estimator::ofTestItems, outOfFold));
    }
    if (!training.hasFolds() || training.job().groups().byTime() || outOfFold.isEmpty()) {
      return testEstimate;
    }
    Estimate foldEstimate = estimator.ofFolds(outOfFold, ensembleGain);
    return testEstimate
        .filter(tested ->
            foldEstimate.score().isBetterThan(tested.estimate.score())
                && foldEstimate.differsFrom(tested.estimate))
        .or(() ->
            Optional.of(
                HeldOutEstimate.of(sample -> estimator.ofFolds(sample, ensembleGain), all)));
  }

  /** Returns the same predictions before calibration and scoring. */
  List<HeldOutPrediction> heldOut(FinishedTraining training) {
    Set<ItemPosition> positions =
        predictions.stream().map(ScoredPrediction::position).collect(Collectors.toSet());
    return training.heldOut().stream()
        .filter(prediction -> positions.contains(prediction.position()))
        .toList();
  }

  /** Returns the estimate that can be promised after these edits of the dataset. */
  Estimate verdict(FinishedTraining training, DataChanges changes) {
    if (changes.isEmpty()) {
      return estimate;
    }
    TrainingJob job = training.job();
    Estimate conservative =
        new ConservativeEstimate(
                training.scorer().crossFitted(training.heldOut()),
                estimator,
                position -> job.groups().position(position.split(), position.index()),
                split -> job.split(split).items(),
                heldOut(training),
                predictions.stream()
                    .allMatch(
                        prediction -> job.isUnseenByAllNetworks(prediction.position().split())))
            .of(changes)
            .withSums(estimate.sums());
    // Edits that inflate the accuracy also inflate the metrics of the rare class, so those are kept
    // only if they are bad.
    RareClass rare = estimate.rare();
    return conservative.changed() == null || (rare != null && rare.mostlyMissed())
        ? conservative.withRare(rare)
        : conservative;
  }

  /** Returns whether, in a split by time, the later half of the items is clearly the harder one. */
  boolean worsensWithTime(FinishedTraining training) {
    List<ScoredPrediction> sorted =
        predictions.stream()
            .sorted(Comparator.comparingInt(item -> training.groupOf(item.position())))
            .toList();
    SampleMean earlier = SampleMean.errorOf(sorted.subList(0, sorted.size() / 2));
    SampleMean growth =
        SampleMean.errorOf(sorted.subList(sorted.size() / 2, sorted.size())).minus(earlier);
    return training.job().groups().byTime()
        && sorted.size() >= MIN_ITEMS_FOR_GROWTH
        && growth.value() > Math.max(3 * growth.standardError(), MIN_GROWTH * earlier.value());
  }

  /** Returns the error rate or the mean absolute error of the baseline. */
  double baselineError() {
    return estimate.score().metric().isShare() ? 1 - estimate.baseline() : estimate.baseline();
  }
}
