package io.trainyard.engine.targets;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.score.Sums;
import io.trainyard.data.item.Split;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RegressionScorerTest {
  private static final Scorer JUDGE =
      new RegressionScorer(
          RegressionTarget.of(
              new NumberLabel(
                  0,
                  new NumberLabel.Levels(0, 100, 50, 20),
                  new NumberLabel.Targets(0, 100, null, 50, 5)),
              Sums.TYPICAL),
          Calibration.NONE);

  @Test
  void ofALabelThatIsMostlyZeroOnlyAWildValueIsDoubtful() {
    List<ScoredPrediction> answers =
        IntStream.range(0, 100).mapToObj(i -> offBy(i, i == 0 ? 9 : i < 30 ? 0.5 : 0.001)).toList();

    assertThat(JUDGE.doubtfulLabels(answers, answers)).containsExactly(answers.get(0));
  }

  @Test
  void ofAnUncertainOutcomeOnlyANumberBeyondItsLongTailIsDoubtful() {
    float[] median = {-10};
    List<ScoredPrediction> answers =
        IntStream.range(0, 500)
            .mapToObj(i ->
                JUDGE.score(
                    new ItemPosition(Split.TEST, i),
                    new double[] {i == 0 ? 5000 : 50 * Math.exp(-i / 20.0)},
                    median))
            .toList();

    assertThat(JUDGE.doubtfulLabels(answers, answers)).containsExactly(answers.get(0));
  }

  private static ScoredPrediction offBy(int index, double residual) {
    return new ScoredPrediction.NumberPrediction(
        new ItemPosition(Split.TEST, index), residual, 0, residual);
  }
}
