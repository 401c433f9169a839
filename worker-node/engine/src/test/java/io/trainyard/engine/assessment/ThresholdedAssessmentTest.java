package io.trainyard.engine.assessment;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.ItemPage;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.data.item.Split;
import io.trainyard.engine.targets.Calibration;
import io.trainyard.engine.targets.ClassificationTarget;
import io.trainyard.engine.targets.ItemPosition;
import io.trainyard.engine.targets.ScoredPrediction;
import io.trainyard.engine.targets.Scorer;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ThresholdedAssessmentTest {
  private static final Scorer JUDGE =
      new ClassificationTarget(2, 0).scorer(List.of("healthy", "ill"), Calibration.NONE);

  /** Item i has a risk of (i + 0.5) / 1000. Of the 300, each fifth from 200 on is ill. */
  private final List<ScoredPrediction> judged =
      IntStream.range(0, 300)
          .mapToObj(i ->
              JUDGE.score(
                  new ItemPosition(Split.TEST, i),
                  new double[] {i >= 200 && i % 5 == 0 ? 1 : 0},
                  new float[] {1 - (i + 0.5f) / 1000, (i + 0.5f) / 1000}))
          .toList();

  private final Estimate estimate =
      JUDGE.estimate(judged, 100).withRare(JUDGE.rareClass(judged, place -> (int) place.index()));
  private final Assessment stored =
      Assessment.withoutVerdict(
          estimate,
          JUDGE.rareLabelMissed(judged, estimate).stream().toList(),
          JUDGE.classMetrics(judged),
          JUDGE.thresholdCurve(judged),
          List.of(),
          List.of(),
          ItemPage.of(
              JUDGE
                  .worstMistakes(judged)
                  .map(answer -> JUDGE.describe(answer, List.of()))
                  .toList()),
          ItemPage.EMPTY,
          List.of());

  private Assessment at(double threshold, boolean probabilities) throws IOException {
    StoredPredictions answers =
        new StoredPredictions(
            ScoreMetric.ACCURACY,
            judged.stream()
                .map(item ->
                    new StoredPredictions.Entry(
                        0,
                        0,
                        item.labelValues(),
                        item.predictedValues(),
                        probabilities ? (ScoredPrediction.ClassPrediction) item : null))
                .toList());
    return new ThresholdedAssessment(
            stored, Optional.of(StoredPredictions.read(answers.bytes())), threshold)
        .assessment()
        .withVerdict();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void allFiguresAreThoseOfTheThreshold(boolean probabilities) throws IOException {
    Assessment now = at(0.23, probabilities);

    assertThat(stored.withVerdict().verdict())
        .startsWith("Without a threshold, it misses most cases of \"ill\".");
    assertThat(stored.findings()).hasSize(1);
    assertThat(now.confusionMatrix()).contains(List.of(List.of(224, 56), List.of(6, 14)));
    assertThat(now.classes().get(1))
        .isEqualTo(new ClassFigures("ill", 20, 14, 70, 0.2, 0.7, null, null, null));
    assertThat(now.verdict())
        .startsWith("Finds about 7 of 10 cases of \"ill\"; 1 in 5 alarms is true. About 79 %")
        .doesNotContain("threshold");
    assertThat(Objects.requireNonNull(now.estimate()).low())
        .as("as of 100 independent items")
        .isBetween(0.68, 0.72);
    assertThat(now.findings()).isEmpty();
    assertThat(now.mistakes().total()).isEqualTo(probabilities ? 62 : 6);
  }

  @Test
  void aThresholdBetweenThePointsOfTheCurveIsExact() throws IOException {
    assertThat(at(0.233, true).classes().get(1).predicted()).isEqualTo(67);
  }
}
