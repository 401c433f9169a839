package io.trainyard.desktop.page.runs;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.score.ScoreMetric;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SortValueTest {
  @Test
  void scoresAscendFromMissingToBestAndMetricsStayApart() {
    List<SortValue> ascending =
        List.of(
            SortValue.ofScore(null),
            SortValue.ofScore(ScoreMetric.LOSS.of(2)),
            SortValue.ofScore(ScoreMetric.LOSS.of(0.5)),
            SortValue.ofScore(ScoreMetric.ACCURACY.of(0.1)),
            SortValue.ofScore(ScoreMetric.ACCURACY.of(0.9)));

    assertThat(Stream.of(3, 2, 0, 4, 1).map(ascending::get).sorted())
        .containsExactlyElementsOf(ascending);
  }
}
