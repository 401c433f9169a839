package io.trainyard.engine.assessment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Sums;
import io.trainyard.data.item.Split;
import io.trainyard.engine.targets.Calibration;
import io.trainyard.engine.targets.ClassificationTarget;
import io.trainyard.engine.targets.ItemPosition;
import io.trainyard.engine.targets.RegressionTarget;
import io.trainyard.engine.targets.ScoredPrediction;
import io.trainyard.engine.targets.Scorer;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfidenceIntervalEstimatorTest {

  @Test
  void independentItemsCountFully() {
    List<ScoredPrediction> answers = answers(200, item -> item % 10 == 0);

    assertThat(inGroupsOf(1).ofTestItems(answers)).isEqualTo(Estimate.ofAccuracy(0.9, 1, 200, 200));
  }

  @ParameterizedTest
  @CsvSource({"12, 0.2", "30, 0.05", "60, 0.4"})
  void theIntervalHoldsForNewPatientsWhoseRowsAreWrongTogether(int patients, double hard) {
    Random random = new Random(patients);
    double truth = 1 - (0.9 * hard + 0.02 * (1 - hard));
    int heldByGroups = 0;
    int heldByRows = 0;
    for (int sample = 0; sample < 300; sample++) {
      double[] wrong = random.doubles(patients).map(draw -> draw < hard ? 0.9 : 0.02).toArray();
      List<ScoredPrediction> answers =
          answers(20 * patients, item -> random.nextDouble() < wrong[item / 20]);
      heldByGroups += holds(inGroupsOf(20).ofTestItems(answers), truth);
      heldByRows += holds(inGroupsOf(1).ofTestItems(answers), truth);
    }
    assertThat(heldByGroups / 300.0).isGreaterThan(0.9);
    assertThat(heldByRows / 300.0).isLessThan(0.6);
  }

  @Test
  void fewGroupsWithoutAMistakePromiseLittle() {
    assertThat(inGroupsOf(100).ofTestItems(answers(500, item -> false)).low())
        .isCloseTo(0.57, within(0.01));
  }

  @Test
  void foldsWidenTheIntervalAndTheirMeanRaisesItsGoodEnd() {
    List<ScoredPrediction> answers = answers(200, item -> item % 5 == 0);
    Estimate plain = inGroupsOf(1).ofTestItems(answers);
    Estimate folds = inGroupsOf(1).ofFolds(answers, 0);

    Estimate averaged = inGroupsOf(1).ofFolds(answers, 0.02);

    assertThat(folds.low()).isLessThan(plain.low()).isEqualTo(averaged.low());
    assertThat(averaged.high()).isEqualTo(folds.high() + 0.04);
    assertThat(averaged.value()).isEqualTo(0.8);
  }

  @Test
  void numbersAreComparedWithTheMedianOfTheTraining() {
    List<ScoredPrediction> answers =
        List.of(
            new ScoredPrediction.NumberPrediction(new ItemPosition(Split.TEST, 0), 10, 13, 0),
            new ScoredPrediction.NumberPrediction(new ItemPosition(Split.TEST, 1), 30, 26, 0));

    NumberLabel label =
        new NumberLabel(
            50,
            new NumberLabel.Levels(0, 100, 50, 20),
            new NumberLabel.Targets(0, 100, null, 50, 5));
    Scorer scorer = RegressionTarget.of(label, Sums.TYPICAL).scorer(List.of(), Calibration.NONE);

    Estimate estimate =
        new ConfidenceIntervalEstimator(position -> (int) position.index(), scorer)
            .ofTestItems(answers);

    assertThat(List.of(estimate.value(), estimate.baseline())).containsExactly(3.5, 30.0);
    assertThat(estimate.rmse()).isEqualTo(Math.sqrt(12.5));
    assertThat(estimate.r2()).isEqualTo(0.875);
  }

  private static int holds(Estimate estimate, double truth) {
    return estimate.low() <= truth && truth <= estimate.high() ? 1 : 0;
  }

  private static ConfidenceIntervalEstimator inGroupsOf(int size) {
    Scorer scorer = new ClassificationTarget(2, 0).scorer(List.of("a", "b"), Calibration.NONE);
    return new ConfidenceIntervalEstimator(position -> (int) position.index() / size, scorer);
  }

  private static List<ScoredPrediction> answers(int count, Predicate<Integer> wrong) {
    return IntStream.range(0, count)
        .<ScoredPrediction>mapToObj(item ->
            new ScoredPrediction.ClassPrediction(
                new ItemPosition(Split.TEST, item), 0, wrong.test(item) ? 1 : 0, 1, 0))
        .toList();
  }

  @Test
  void copiesOfFifteenLuckyPredictionsInTwentyAreNoEvidence() {
    Scorer two = new ClassificationTarget(2, 0).scorer(List.of("a", "b"), Calibration.NONE);
    List<ScoredPrediction> copies =
        IntStream.range(0, 80)
            .mapToObj(i ->
                two.score(
                    new ItemPosition(Split.TEST, i),
                    new double[] {i % 2},
                    (i % 2 == 0) == (i % 20 < 15) ? new float[] {1, 0} : new float[] {0, 1}))
            .toList();

    assertThat(
            two.beatsChance(
                new ConfidenceIntervalEstimator(place -> (int) place.index(), two).thinned(copies)))
        .isTrue();
    assertThat(
            two.beatsChance(
                new ConfidenceIntervalEstimator(place -> (int) place.index() % 20, two)
                    .thinned(copies)))
        .isFalse();
  }
}
