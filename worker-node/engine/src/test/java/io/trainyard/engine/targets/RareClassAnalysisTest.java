package io.trainyard.engine.targets;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.RareClass;
import io.trainyard.data.item.Split;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RareClassAnalysisTest {
  private static final List<String> NAMES = List.of("a", "b");
  private static final Scorer JUDGE =
      new ClassificationTarget(2, 0).scorer(NAMES, Calibration.NONE);

  /** Calibrated answers, whose logits have this mean and spread for the class with this number. */
  private static List<ScoredPrediction> answers(int rare, double mean, double spread) {
    Random random = new Random(1);
    List<ScoredPrediction> all = new ArrayList<>();
    for (int item = 0; item < 4000; item++) {
      float chance = (float) (1 / (1 + Math.exp(-mean - spread * random.nextGaussian())));
      float[] answer =
          rare == 1 ? new float[] {1 - chance, chance} : new float[] {chance, 1 - chance};
      double label = random.nextDouble() < chance ? rare : 1 - rare;
      all.add(JUDGE.score(new ItemPosition(Split.TEST, item), new double[] {label}, answer));
    }
    return all;
  }

  private static Estimate estimate(List<ScoredPrediction> answers) {
    return JUDGE
        .estimate(answers, answers.size())
        .withRare(JUDGE.rareClass(answers, place -> (int) place.index()));
  }

  @ParameterizedTest
  @CsvSource({"1, b, 0.05", "0, a, 0.95"})
  void aModelThatRanksWellGetsAThresholdAndIsNoGuess(int rare, String name, double near) {
    List<ScoredPrediction> answers = answers(rare, -3.5, 1.2);

    Estimate estimate = estimate(answers);

    RareClass found = Objects.requireNonNull(estimate.rare());
    double threshold = Objects.requireNonNull(found.threshold());
    assertThat(threshold).isBetween(near - 0.01, near + 0.01);
    assertThat(estimate.beatsBaseline()).isTrue();
    assertThat(estimate.sentence())
        .matches(
            "Without a threshold, it misses most cases of .* With a threshold of 0\\.\\d{2,3}, it finds about 7 of 10 cases of \""
                + name
                + "\"; 1 in \\d alarms is true.*");
    assertThat(Objects.requireNonNull(JUDGE.thresholdCurve(answers)).nearest(threshold).recall())
        .isEqualTo(found.recall());
    assertThat(JUDGE.rareLabelMissed(answers, estimate).orElseThrow().remedy().command("r"))
        .contains("trainyard model threshold r " + threshold);
  }

  @Test
  void noLabelChoosesTheThreshold() {
    List<ScoredPrediction.ClassPrediction> answers =
        answers(1, -3.5, 1.2).stream().map(ScoredPrediction.ClassPrediction.class::cast).toList();
    List<ScoredPrediction.ClassPrediction> swapped =
        answers.stream()
            .map(answer ->
                new ScoredPrediction.ClassPrediction(
                    answer.position(),
                    1 - answer.actual(),
                    answer.predicted(),
                    answer.ofPredicted(),
                    1 - answer.ofActual()))
            .toList();

    assertThat(new RocAnalysis(swapped).proposedThreshold())
        .isEqualTo(new RocAnalysis(answers).proposedThreshold());
  }

  @Test
  void aModelThatFindsTheClassNeedsNoThreshold() {
    assertThat(estimate(answers(1, -9, 6)).sentence())
        .matches("Finds about [6-9] of 10 cases of \"b\"; [6-9] in 10 alarms are true.*");
  }

  @ParameterizedTest
  @CsvSource({
    "'400 250 260 90', 'Expect about', 'Of the rare class \"3\", the model finds about 5 of 10 cases, with a precision of 100 %.'",
    "'770 215 15', 'Expect about', 'the model finds about 5 of 10 cases'",
    "'850 3 147', 'Expect about', 'the model finds about 5 of 10 cases'",
    "'782 218', 'Finds about 5 of 10 cases of \"1\"', 'but finds no case.'"
  })
  void aRareClassLeadsOnlyOneOtherClass(String sizes, String start, String later) {
    String[] counts = sizes.split(" ", -1);
    List<String> names = IntStream.range(0, counts.length).mapToObj(String::valueOf).toList();
    Scorer scorer = new ClassificationTarget(counts.length, 0).scorer(names, Calibration.NONE);
    List<ScoredPrediction> all = new ArrayList<>();
    for (int label = 0; label < counts.length; label++) {
      for (int item = 0; item < Integer.parseInt(counts[label]); item++) {
        float[] answer = new float[counts.length];
        answer[label == counts.length - 1 && item % 2 == 1 ? 0 : label] = 1;
        all.add(
            scorer.score(new ItemPosition(Split.TEST, all.size()), new double[] {label}, answer));
      }
    }

    Estimate estimate =
        scorer.estimate(all, all.size()).withRare(scorer.rareClass(all, at -> (int) at.index()));

    assertThat(estimate.sentence()).startsWith(start).contains(later);
  }

  @Test
  void predictionsThatTellNothingAndClassesOfOneSizeKeepTheUsualVerdict() {
    assertThat(estimate(answers(1, -3, 0.01)).beatsBaseline()).isFalse();
    assertThat(estimate(answers(1, 0, 2)).rare()).isNull();
    assertThat(JUDGE.rareClass(answers(1, -3.5, 1.2), place -> (int) place.index() % 5)).isNull();
  }
}
