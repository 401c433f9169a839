package io.trainyard.engine.assessment;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.score.Estimate;
import io.trainyard.data.item.Split;
import io.trainyard.engine.diagnosis.Diagnosis;
import io.trainyard.engine.targets.Calibration;
import io.trainyard.engine.targets.ClassificationTarget;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.targets.Scorer;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConservativeEstimateTest {
  private static final double[] FIRST = {0};
  private static final Scorer JUDGE =
      new ClassificationTarget(2, 0).scorer(List.of("a", "b"), Calibration.NONE);

  @Test
  void acceptedPredictionsDoNotRaiseTheVerdict() {
    // 50 mistakes got the model's answer, and 20 more items are right since.
    List<HeldOutPrediction> answers = answers(400, at -> at >= 50 && at < 132);

    Estimate found =
        verdict(answers, new DataChanges(firstLabels(50), Set.of(), Map.of(), earlier(0.62)));

    assertThat(found.value()).isEqualTo(0.62);
    assertThat(found.baseline()).isEqualTo(0.45);
    assertThat(found.byNewestLabels().value()).isEqualTo(0.795);
    assertThat(found.sentence())
        .startsWith("Expect about 62 % right")
        .endsWith("test the model on new items.")
        .doesNotContain("80 %");
    assertThat(verdict(answers, new DataChanges(firstLabels(50), Set.of(), Map.of(), null)).value())
        .isEqualTo(0.67);
  }

  @Test
  void aGainBeyondTheCorrectionsAndALossBothShow() {
    DataChanges few = new DataChanges(firstLabels(8), Set.of(), Map.of(), earlier(0.62));

    assertThat(verdict(answers(400, at -> at >= 8 && at < 80), few).value()).isEqualTo(0.8);
    assertThat(verdict(answers(400, at -> at >= 8 && at < 200), few).value()).isEqualTo(0.5);
  }

  @Test
  void leftOutMistakesAndLabelsThatAreNoLongerKnownCountAsMistakes() {
    Map<Split, List<double[]>> gone = Map.of(Split.TRAINING, Collections.nCopies(100, FIRST));
    List<HeldOutPrediction> allRight = answers(300, at -> false);
    Map<Integer, double[]> unknown =
        IntStream.range(0, 30).boxed().collect(Collectors.toMap(at -> at, at -> new double[0]));

    assertThat(verdict(allRight, new DataChanges(Map.of(), Set.of(), gone, null)).value())
        .isEqualTo(0.75);
    assertThat(verdict(allRight, new DataChanges(Map.of(), Set.of(), gone, earlier(0.9))).value())
        .isEqualTo(0.9);
    assertThat(verdict(allRight, new DataChanges(unknown, Set.of(), Map.of(), null)).value())
        .isEqualTo(0.9);
  }

  @Test
  void addedItemsRaiseTheVerdictUnlessTheyAreAsEasyAsAModelsOwnPredictions() {
    Set<Integer> added = IntStream.range(400, 800).boxed().collect(Collectors.toSet());
    DataChanges changes = new DataChanges(Map.of(), added, Map.of(), earlier(0.62));

    Estimate honest = verdict(answers(800, at -> at % 5 == 0), changes);

    assertThat(honest.value()).isEqualTo(0.8);
    assertThat(honest.changed()).isNull();
    assertThat(verdict(answers(800, at -> at < 400 && at % 5 == 0), changes).value())
        .isEqualTo(0.62);
  }

  @Test
  void aNumberThatWasChangedOrLeftOutKeepsItsError() throws IOException {
    SampleTraining sample =
        SampleTraining.table(2, 1, (x, random) -> 400 + 50 * x[0]).sizes(100, 50);
    try (AssessedTraining run = sample.train(job -> job)) {
      int tested = run.training().job().groups().position(Split.TEST, 0);
      double[] outlier = {10_400};
      for (DataChanges changes :
          List.of(
              new DataChanges(Map.of(tested, outlier), Set.of(), Map.of(), null),
              new DataChanges(Map.of(), Set.of(), Map.of(Split.TEST, List.of(outlier)), null))) {
        Estimate found =
            Objects.requireNonNull(
                Assessor.assess(
                        run.training(),
                        new Diagnosis(run.training().job(), run.training().job().hyperparameters()),
                        changes)
                    .orElseThrow()
                    .assessment()
                    .estimate());

        assertThat(found.byNewestLabels().value()).isEqualTo(run.estimate().value());
        assertThat(found.value() - run.estimate().value()).isBetween(190.0, 205.0);
      }
    }
  }

  private static Estimate earlier(double accuracy) {
    return Estimate.ofAccuracy(accuracy, 0.45, 400, 400);
  }

  /** The first items were of the other class. */
  private static Map<Integer, double[]> firstLabels(int items) {
    return IntStream.range(0, items)
        .boxed()
        .collect(Collectors.toMap(at -> at, at -> new double[] {1 - at % 2}));
  }

  private static List<HeldOutPrediction> answers(int items, IntPredicate wrong) {
    return IntStream.range(0, items)
        .mapToObj(at ->
            HeldOutPrediction.of(
                Split.TRAINING,
                at,
                new double[] {at % 2},
                (at % 2 == 0) == wrong.test(at)
                    ? new float[] {0.2f, 0.8f}
                    : new float[] {0.8f, 0.2f}))
        .toList();
  }

  private static Estimate verdict(List<HeldOutPrediction> answers, DataChanges changes) {
    return new ConservativeEstimate(
            JUDGE,
            some -> JUDGE.estimate(some, some.size()),
            place -> (int) place.index(),
            split -> answers.size(),
            answers,
            false)
        .of(changes);
  }
}
