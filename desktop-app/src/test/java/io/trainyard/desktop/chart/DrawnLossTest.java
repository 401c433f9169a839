package io.trainyard.desktop.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.trainyard.contract.telemetry.Metric;
import io.trainyard.desktop.chart.PointSeries.Axis;
import io.trainyard.desktop.page.SampleRecords;
import io.trainyard.desktop.shared.curves.RunTelemetry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the losses that runs report to the points that their chart draws. */
class DrawnLossTest {
  private static final double USUAL = SharedChartSettings.DEFAULT_SMOOTHING;

  /** Where a stored run of two workers has its points. */
  private static final int[] SPARSE = {10, 210, 410, 440, 640, 650, 840, 850, 860};

  @Test
  void theBetterRunIsDrawnLowerAlthoughItHasFewPointsAndBeganHigher() {
    ChartLine better = drawn(run(SPARSE, i -> 0.05 + 11 / i), USUAL).main();
    ChartLine worse = drawn(run(every(10, 860), i -> 0.17 + 5 / i), USUAL).main();

    for (int iteration = 210; iteration <= 860; iteration += 10) {
      assertThat(at(better, iteration)).as("at %d", iteration).isLessThan(at(worse, iteration));
    }
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, USUAL, 0.99})
  void aLiveCurveWithFewPointsEndsAtTheLatestLoss(double smoothing) {
    double[] losses = {1.15, 0.15, 0.16, 0.055};
    List<Metric> metrics =
        IntStream.range(0, 4).mapToObj(i -> point(i + 1, SPARSE[i], losses[i])).toList();

    ChartLine line = drawn(metrics, smoothing).main();

    assertThat(line.y()).containsExactly(losses, within(0.02)).endsWith(0.055);
  }

  @ParameterizedTest
  @CsvSource({"50, 18", "570, 18", "570, 2.3"})
  void anExplosionIsNotDrawnBeforeItsCause(int steered, double afterwards) {
    DoubleUnaryOperator loss =
        i -> i <= steered ? 0.05 + 8 / i : i == steered + 10 ? 18 : afterwards;

    ChartLine line = drawn(run(every(10, steered + 30), loss), USUAL).main();

    for (int iteration = 10; iteration <= steered + 30; iteration += 10) {
      assertThat(at(line, iteration))
          .isCloseTo(loss.applyAsDouble(iteration), withinPercentage(15));
    }
  }

  @Test
  void aRunOfTwoPointsIsDrawnThroughBoth() {
    assertThat(drawn(List.of(point(1, 10, 7.9), point(2, 20, 1.617)), USUAL).main().y())
        .containsExactly(7.9, 1.617);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 10, 50})
  void followsAFallingLossHoweverDenselyItIsReported(int interval) {
    DoubleUnaryOperator loss = i -> 0.05 + 2 / Math.sqrt(i);

    ChartLine line = drawn(run(every(interval, 2_000), loss), USUAL).main();

    for (int iteration = 200; iteration <= 2_000; iteration += 50) {
      assertThat(at(line, iteration)).isCloseTo(loss.applyAsDouble(iteration), withinPercentage(3));
    }
  }

  @Test
  void aThinnedHistoryIsDrawnAtItsUsualLossAndEndsAtTheLatest() {
    // Of each 100 points, a master sends the first, the highest, the lowest and the last.
    List<Metric> selection = new ArrayList<>();
    for (int first = 1; first < 2_000; first += 100) {
      selection.add(point(first, 10 * first, 0.5));
      selection.add(point(first + 10, 10 * (first + 10), 3));
      selection.add(point(first + 80, 10 * (first + 80), 0.1));
      selection.add(point(first + 99, 10 * (first + 99), 0.45));
    }

    ChartLine line = drawn(selection, USUAL).main();

    assertThat(line.max()).isLessThan(0.52);
    assertThat(line.y()).startsWith(0.5).endsWith(0.45);
  }

  @Test
  void marksThePointsOnlyIfTheyAreFarApart() {
    assertThat(drawn(run(SPARSE, i -> 1), USUAL).dots()).isTrue();
    assertThat(drawn(run(every(10, 860), i -> 1), USUAL).dots()).isFalse();
  }

  private static int[] every(int interval, int last) {
    return IntStream.rangeClosed(1, last / interval).map(i -> i * interval).toArray();
  }

  private static List<Metric> run(int[] iterations, DoubleUnaryOperator loss) {
    return IntStream.range(0, iterations.length)
        .mapToObj(i -> point(i + 1, iterations[i], loss.applyAsDouble(iterations[i])))
        .toList();
  }

  private static Metric point(int sequence, int iteration, double loss) {
    return SampleRecords.iteration(
        "r", 1, sequence, "w", 1, 1, iteration, 20_000, loss, 1, Instant.EPOCH);
  }

  private static ChartFrame.Curve drawn(List<Metric> metrics, double smoothing) {
    RunTelemetry telemetry = new RunTelemetry();
    telemetry.metrics(metrics);
    ChartSeries series = new ChartSeries("", 0, telemetry.trainingLoss(), true, 0);
    ChartFrameRequest request =
        new ChartFrameRequest(Axis.ITERATION, smoothing, false, null, Double.NaN, 400, List.of());
    return new ChartFrameBuilder(ValueAxisRange.FROM_ZERO)
        .build(List.of(series), request)
        .curves()
        .get(0);
  }

  private static double at(ChartLine line, double iteration) {
    return Smoothing.at(line.y(), line.x(), line.size(), iteration);
  }
}
