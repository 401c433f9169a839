package io.trainyard.contract.internal.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.forecast.ForecastChart;
import io.trainyard.contract.forecast.ForecastChart.Part;
import io.trainyard.contract.internal.chart.ForecastSketch.Point;
import io.trainyard.contract.model.PredictedNumber;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ForecastSketchTest {
  private static final PredictedNumber STEP = new PredictedNumber(5, 2, 9);

  private final List<@Nullable Double> values = new ArrayList<>(Collections.nCopies(100, 4.0));

  private ForecastChart chart() {
    List<PredictedNumber> steps = List.of(STEP, STEP);
    return new ForecastChart(
        "north",
        IntStream.range(0, 102).mapToObj(time -> time + " 08:00:00").toList(),
        values,
        new Part(100, steps),
        List.of(new Part(96, steps), new Part(98, steps)));
  }

  @Test
  void theForecastFollowsTheLatestHistory() {
    ForecastSketch sketch = ForecastSketch.ofForecast(chart());

    assertThat(sketch.history().get(0)).startsWith(new Point(70, 4)).endsWith(new Point(99, 4));
    assertThat(sketch.predictions()).containsExactly(List.of(new Point(100, 5), new Point(101, 5)));
    assertThat(sketch.values().boxed().distinct()).containsExactlyInAnyOrder(2.0, 4.0, 5.0, 9.0);
    assertThat(sketch.actual(100)).isEmpty();
    assertThat(sketch.predicted(99)).isEmpty();
    assertThat(sketch.label(100)).isEqualTo("100 08:00");
  }

  @Test
  void backtestsLieBesideWhatHappened() {
    ForecastSketch sketch = ForecastSketch.ofBacktests(chart());

    assertThat(sketch.end()).isEqualTo(100);
    assertThat(sketch.ranges()).hasSize(2);
    assertThat(sketch.actual(99)).contains(4.0);
    assertThat(sketch.predicted(99)).contains(STEP);
    assertThat(sketch.ticks(5)).contains(96).hasSizeBetween(3, 5);
  }

  @Test
  void aGapOrAnAbsurdNumberInterruptsTheLine() {
    values.set(80, null);
    values.set(90, 1e308);

    assertThat(ForecastSketch.ofForecast(chart()).history())
        .extracting(List::size)
        .containsExactly(10, 9, 9);
  }
}
