package io.trainyard.engine.assessment;

import io.trainyard.contract.score.Estimate;
import io.trainyard.data.item.Split;
import io.trainyard.engine.targets.JudgedAnswer;
import java.util.List;
import java.util.Optional;

/** The estimate of a model, with the answers on which it rests. */
record Evidence(Estimate estimate, List<JudgedAnswer> answers) {

  /**
   * Uses the answers of all folds, unless only the test items can tell: the validation items of one
   * network may have chosen its epoch, a fold of a time series has seen the future, and a test set
   * that is clearly harder comes from elsewhere. Empty without suitable answers.
   */
  static Optional<Evidence> of(FinishedTraining training, List<JudgedAnswer> all, double gain) {
    Estimator estimator = new Estimator(training::groupOf, training.judge());
    if (training.job().learnsTest()) {
      return Optional.of(new Evidence(estimator.ofFolds(all, gain), all));
    }
    List<JudgedAnswer> test =
        all.stream().filter(answer -> answer.position().split() == Split.TEST).toList();
    List<JudgedAnswer> pooled =
        all.stream().filter(answer -> answer.position().split() != Split.TEST).toList();
    Optional<Evidence> ofTest =
        test.isEmpty()
            ? Optional.empty()
            : Optional.of(new Evidence(estimator.ofTestItems(test), test));
    if (!training.hasFolds() || training.job().groups().byTime() || pooled.isEmpty()) {
      return ofTest;
    }
    Estimate ofPooled = estimator.ofFolds(pooled, gain);
    return ofTest
        .filter(
            evidence ->
                ofPooled.score().isBetterThan(evidence.estimate.score())
                    && ofPooled.differsFrom(evidence.estimate))
        .or(() -> Optional.of(new Evidence(estimator.ofFolds(all, gain), all)));
  }

  /** The share of wrong answers, or the mean distance, of always guessing. */
  double errorOfGuessing() {
    return estimate.score().metric().isShare() ? 1 - estimate.baseline() : estimate.baseline();
  }
}
