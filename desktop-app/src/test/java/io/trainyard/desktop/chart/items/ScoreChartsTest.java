package io.trainyard.desktop.chart.items;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.desktop.chart.AxisRange;
import io.trainyard.desktop.chart.ItemAxis;
import io.trainyard.desktop.chart.LiveChart;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.ScoreTexts;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScoreChartsTest {
  private final ScoreTexts losses =
      new ScoreTexts(new Translations(Language.ENGLISH), ScoreMetric.LOSS);

  @Test
  void theAxisOfALossReachesFromZeroBeyondOne() {
    LiveChart.Config config = LiveChart.Config.of(losses, "", "");

    assertThat(config.scale().linear(2, 4)).isEqualTo(new AxisRange(0, 4.2));
    assertThat(config.hasLogarithm()).isTrue();
  }

  @Test
  void leavesNoRoomForVeryHighLosses() {
    ItemAxis axis = ItemAxis.ofScores("", List.of(0.2, 0.3, 0.4, 0.5, 90.0), losses::value);

    assertThat(axis.range()).isEqualTo(new AxisRange(0.2, 0.5));
    assertThat(axis.ticks()).last().isEqualTo(new ItemAxis.Tick(0.5, "≥ 0.500"));
  }

  @Test
  void theLowestLossHasTheColourOfTheBest() {
    List<Double> bestFirst = List.of(0.2, 0.5);
    ChartItems chart =
        new ChartItems(
            List.of(ItemAxis.ofScores("", bestFirst, losses::value)),
            bestFirst.stream()
                .map(loss -> new ChartItems.Item("", "", List.of(loss), List.of()))
                .toList());

    assertThat(chart.items()).map(chart::result).containsExactly(1.0, 0.0);
  }
}
