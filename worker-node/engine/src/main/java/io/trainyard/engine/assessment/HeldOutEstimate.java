package io.trainyard.engine.assessment;

import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.RareClass;
import io.trainyard.data.item.Split;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.targets.ScoredPrediction;
import io.trainyard.engine.targets.ItemPosition;
import io.trainyard.engine.train.TrainingJob;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The estimate of a model, with the answers on which it rests. */
record HeldOutEstimate(
    Estimate estimate,
    List<ScoredPrediction> predictions,
    Function<List<ScoredPrediction>, Estimate> estimator) {

  private HeldOutEstimate(Function<List<ScoredPrediction>, Estimate> estimator, List<ScoredPrediction> predictions) {
    this(estimator.apply(predictions), predictions, estimator);
  }

  /**
   * Uses the answers of all folds, unless only the test items can tell: the validation items of one
   * network may have chosen its epoch, a fold of a time series has seen the future, and a test set
   * that is clearly harder comes from elsewhere. Empty without suitable answers.
   */
  static Optional<HeldOutEstimate> of(FinishedTraining training, List<ScoredPrediction> all, double gain)
      throws IOException {
    Optional<HeldOutEstimate> found = chosen(training, all, gain);
    return found.isEmpty() ? found : Optional.of(found.get().withDetails(training));
  }

  private HeldOutEstimate withDetails(FinishedTraining training) throws IOException {
    RareClass rare = training.scorer().rareClass(predictions, training::groupOf);
    return new HeldOutEstimate(
        estimate.withRare(rare).withSums(SumMeasurement.of(training, predictions)), predictions, estimator);
  }

  private static Optional<HeldOutEstimate> chosen(
      FinishedTraining training, List<ScoredPrediction> all, double gain) {
    ConfidenceIntervalEstimator estimator = new ConfidenceIntervalEstimator(training::groupOf, training.scorer());
    if (training.job().trainsOnTestSplit()) {
      return Optional.of(new HeldOutEstimate(some -> estimator.ofFolds(some, gain), all));
    }
    List<ScoredPrediction> test =
        all.stream().filter(answer -> answer.position().split() == Split.TEST).toList();
    List<ScoredPrediction> pooled =
        all.stream().filter(answer -> answer.position().split() != Split.TEST).toList();
    Optional<HeldOutEstimate> ofTest =
        test.isEmpty() ? Optional.empty() : Optional.of(new HeldOutEstimate(estimator::ofTestItems, test));
    if (!training.hasFolds() || training.job().groups().byTime() || pooled.isEmpty()) {
      return ofTest;
    }
    Estimate ofPooled = estimator.ofFolds(pooled, gain);
    return ofTest
        .filter(
            evidence ->
                ofPooled.score().isBetterThan(evidence.estimate.score())
                    && ofPooled.differsFrom(evidence.estimate))
        .or(() -> Optional.of(new HeldOutEstimate(some -> estimator.ofFolds(some, gain), all)));
  }

  /** The answers as the networks gave them. */
  List<HeldOutPrediction> heldOut(FinishedTraining training) {
    Set<ItemPosition> judged = predictions.stream().map(ScoredPrediction::position).collect(Collectors.toSet());
    return training.heldOut().stream().filter(held -> judged.contains(held.position())).toList();
  }

  /** What can be promised after these changes to the dataset. */
  Estimate verdict(FinishedTraining training, DataChanges changes) {
    if (changes.isEmpty()) {
      return estimate;
    }
    TrainingJob job = training.job();
    Estimate cautious =
        new ConservativeEstimate(
                training.scorer(),
                estimator,
                place -> job.groups().position(place.split(), place.index()),
                split -> job.split(split).items(),
                heldOut(training),
                predictions.stream()
                    .allMatch(answer -> job.isUnseenByAllNetworks(answer.position().split())))
            .of(changes)
            .withSums(estimate.sums());
    // What flatters the accuracy also flatters the figures of the rare class, so only bad ones
    // stay.
    RareClass rare = estimate.rare();
    return cautious.changed() == null || (rare != null && rare.mostlyMissed())
        ? cautious.withRare(rare)
        : cautious;
  }

  /** The share of wrong answers, or the mean distance, of always guessing. */
  double baselineError() {
    return estimate.score().metric().isShare() ? 1 - estimate.baseline() : estimate.baseline();
  }
}
