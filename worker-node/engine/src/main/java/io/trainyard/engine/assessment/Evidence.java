package io.trainyard.engine.assessment;

import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.run.ClassAccuracy;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.NumberErrors;
import io.trainyard.data.item.Split;
import io.trainyard.engine.targets.JudgedAnswer;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The estimate of a model, with the answers on which it rests. */
record Evidence(Estimate estimate, List<JudgedAnswer> answers) {

  /**
   * Uses the answers of all folds, unless only the test items can tell: the validation items of one
   * network may have chosen its epoch, a fold of a time series has seen the future, and a test set
   * that is clearly harder comes from elsewhere. Empty without suitable answers.
   */
  static Optional<Evidence> of(FinishedTraining training, List<JudgedAnswer> all, double gain) {
    NumberLabel number = NumberLabel.of(training.provenance().preparation());
    Estimator estimator = new Estimator(training::groupOf, number == null ? 0 : number.median());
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

  List<JudgedAnswer.OfClass> classes() {
    return JudgedAnswer.only(JudgedAnswer.OfClass.class, answers);
  }

  List<JudgedAnswer.OfNumber> numbers() {
    return JudgedAnswer.only(JudgedAnswer.OfNumber.class, answers);
  }

  /** The share of wrong answers, or the mean distance, of always guessing. */
  double errorOfGuessing() {
    return estimate.score().metric().isShare() ? 1 - estimate.baseline() : estimate.baseline();
  }

  /** Precision and recall of each class; empty for numbers. */
  List<ClassFigures> classFigures(List<String> names) {
    List<JudgedAnswer.OfClass> classes = classes();
    long[] items = new long[names.size()];
    long[] correct = new long[names.size()];
    long[] predicted = new long[names.size()];
    for (JudgedAnswer.OfClass answer : classes) {
      items[answer.actual()]++;
      predicted[answer.predicted()]++;
      correct[answer.actual()] += answer.error() == 0 ? 1 : 0;
    }
    return IntStream.range(0, classes.isEmpty() ? 0 : names.size())
        .mapToObj(
            i ->
                ClassFigures.of(
                    new ClassAccuracy(names.get(i), items[i], correct[i], predicted[i])))
        .toList();
  }

  /** Evenly drawn; empty for classes. */
  List<NumberErrors.Point> points(int most) {
    List<JudgedAnswer.OfNumber> numbers = numbers();
    int count = Math.min(most, numbers.size());
    return IntStream.range(0, count)
        .mapToObj(i -> numbers.get((int) ((long) i * numbers.size() / count)))
        .map(answer -> new NumberErrors.Point(answer.actual(), answer.predicted()))
        .toList();
  }
}
