package io.trainyard.contract.score;

import static io.trainyard.contract.score.ScoreMetric.ACCURACY;
import static io.trainyard.contract.score.ScoreMetric.LOSS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScoreTest {
  @Test
  void eachMetricHasItsDirection() {
    assertThat(ACCURACY.of(0.9).isBetterThan(ACCURACY.of(0.8))).isTrue();
    assertThat(LOSS.of(0.9).isBetterThan(LOSS.of(0.8))).isFalse();
    assertThat(LOSS.of(0.8).isBetterThan(LOSS.of(0.9))).isTrue();
    assertThat(LOSS.of(0.8).isBetterThan(LOSS.of(0.8))).isFalse();
  }

  @Test
  void sortsEachMetricByItselfAndMissingScoresLast() {
    assertThat(
            Stream.of(null, LOSS.of(2), ACCURACY.of(0.1), LOSS.of(1), ACCURACY.of(0.7))
                .sorted(Score.BEST_FIRST))
        .containsExactly(ACCURACY.of(0.7), ACCURACY.of(0.1), LOSS.of(1), LOSS.of(2), null);
  }

  @Test
  void refusesToCompareDifferentMetrics() {
    assertThatIllegalArgumentException().isThrownBy(() -> LOSS.of(1).isBetterThan(ACCURACY.of(1)));
  }

  @Test
  void releasedFieldsForTheAccuracyGetNoOtherMetric() {
    assertThat(Score.accuracyOf(ACCURACY.of(0.5))).isEqualTo(0.5);
    assertThat(Score.accuracyOf(LOSS.of(0.5))).isNull();
    assertThat(ACCURACY.of(0.5).accuracyOrZero()).isEqualTo(0.5);
    assertThat(LOSS.of(0.5).accuracyOrZero()).isZero();
  }

  @Test
  void ranksNotANumberLastInBothDirections() {
    List<Double> values = List.of(0.2, Double.NaN, 0.9);

    assertThat(values.stream().sorted(ScoreMetric.ACCURACY.bestFirst()).map(String::valueOf))
        .containsExactly("0.9", "0.2", "NaN");
    assertThat(values.stream().sorted(ScoreMetric.LOSS.bestFirst()).map(String::valueOf))
        .containsExactly("0.2", "0.9", "NaN");
  }
}
