package io.trainyard.cli.text;

import static io.trainyard.contract.score.ScoreMetric.ACCURACY;
import static io.trainyard.contract.score.ScoreMetric.LOSS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScoreTextTest {
  @Test
  void onlySharesArePercentages() {
    assertThat(ScoreText.value(ACCURACY.of(0.9871))).isEqualTo("98.71 %");
    assertThat(ScoreText.value(LOSS.of(0.9871))).isEqualTo("0.9871");
    assertThat(ScoreText.value(null)).isEqualTo("-");
  }

  @Test
  void namesTheMetricOfTheScore() {
    assertThat(ScoreText.named(LOSS.of(1.5))).isEqualTo("loss 1.5000");
  }

  @Test
  void titleNamesEachMetricOnce() {
    assertThat(ScoreText.title(Stream.of(ACCURACY, LOSS, ACCURACY))).isEqualTo("ACCURACY/LOSS");
  }
}
