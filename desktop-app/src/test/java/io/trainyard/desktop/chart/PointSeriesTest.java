package io.trainyard.desktop.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.telemetry.Counting;
import io.trainyard.desktop.chart.PointSeries.Axis;
import io.trainyard.desktop.chart.PointSeries.Drawing;
import io.trainyard.desktop.chart.PointSeries.Point;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PointSeriesTest {
  private final PointSeries series = new PointSeries();

  @Test
  void keepsALimitedNumberOfMillionsOfPoints() {
    long length = 3_000_000;
    for (long i = 1; i <= length; i++) {
      series.add(new Point(1, i, 1_000L * i, value(i)));
      if (i % 100_000 == 0) {
        assertThat(series.size()).isLessThanOrEqualTo(50_000);
      }
    }

    assertThat(series.get(0)).isEqualTo(new Point(1, 1, 1_000, value(1)));
    assertThat(series.last()).isEqualTo(new Point(1, length, 1_000 * length, value(length)));
    assertThat(series.extremes()).isEqualTo(new PointSeries.Extremes(-77, 99));
    assertThat(series.raw(drawing(new AxisRange(1, length), 500)).size()).isLessThan(1_010);
  }

  /** Noise with one lowest and one highest value. */
  private static double value(long iteration) {
    return iteration == 1_234_567 ? 99 : iteration == 765_432 ? -77 : iteration * 31 % 17;
  }

  @Test
  void aLaterAttemptReplacesRepeatedPointsAtOnce() {
    add(1, 10, 20, 30, 40);
    add(2, 25);
    add(1, 50);
    add(2, 35);

    assertThat(iterations()).containsExactly(10, 20, 25, 35);
  }

  @Test
  void addingPointsAgainChangesNothing() {
    add(1, 10, 20, 30);
    add(1, 20, 30);

    assertThat(iterations()).containsExactly(10, 20, 30);
  }

  @Test
  void removesPointsThatALaterAttemptRepeats() {
    add(1, 10, 20, 30, 40);
    add(2, 25, 35);

    series.recount(Counting.EVERYTHING.started(1, 0, 0).started(2, 20, 0));

    assertThat(iterations()).containsExactly(10, 20, 25, 35);
  }

  @Test
  void ignoresLatePointsOfALostAttempt() {
    series.recount(Counting.EVERYTHING.started(1, 0, 0).ended(1, 20).started(2, 20, 0));
    add(2, 25);

    add(1, 20, 30);

    assertThat(iterations()).containsExactly(20, 25);
  }

  @Test
  void laterAttemptWinsForTheSameIteration() {
    add(1, 10, 20);
    series.add(new Point(2, 20, 20, 7));
    series.add(new Point(1, 20, 20, 5));

    assertThat(series.last()).isEqualTo(new Point(2, 20, 20, 7));
    assertThat(series.size()).isEqualTo(2);
  }

  @Test
  void removesPointsThatDoNotCount() {
    add(2, 25);

    series.recount(Counting.EVERYTHING.ended(2, 20));

    assertThat(series.size()).isZero();
    assertThat(series.last()).isNull();
  }

  @Test
  void versionGrowsWithEachChange() {
    long before = series.version();
    add(1, 10);
    long after = series.version();
    series.recount(Counting.EVERYTHING.started(1, 0, 0));

    assertThat(after).isGreaterThan(before);
    assertThat(series.version()).isEqualTo(after);
  }

  @Test
  void smoothsAgainAfterPointsWereRemoved() {
    IntStream.rangeClosed(1, 10).forEach(i -> series.add(new Point(1, i, 0, i <= 5 ? 1 : 100)));
    series.smoothed(drawing(new AxisRange(1, 10), 100));
    series.recount(Counting.EVERYTHING.started(2, 5, 0));
    series.add(new Point(2, 6, 0, 1));

    ChartLine line = series.smoothed(drawing(new AxisRange(1, 6), 100));

    assertThat(line.max()).isLessThan(1.000001);
  }

  @Test
  void showsSecondsSinceTheOriginOnTheTimeAxis() {
    series.add(new Point(1, 10, 5_000, 1));
    series.add(new Point(1, 20, 7_500, 2));

    Drawing drawing = new Drawing(Axis.TIME, 4_000, 0, false, new AxisRange(0, 10), 100);
    ChartLine line = series.raw(drawing);

    assertThat(line.x()).startsWith(1.0, 3.5);
    assertThat(series.extent(Axis.TIME, 4_000)).isEqualTo(new AxisRange(1, 3.5));
  }

  @Test
  void keepsTheTimeAxisInOrderWhenClocksDiffer() {
    series.add(new Point(1, 10, 5_000, 1));
    series.add(new Point(2, 20, 3_000, 2));

    assertThat(series.extent(Axis.TIME, 5_000)).isEqualTo(new AxisRange(0, 0));
  }

  @Test
  void findsTheNearestPoint() {
    add(1, 10, 20, 40);

    assertThat(series.nearest(Axis.ITERATION, 0, -5)).isEqualTo(series.get(0));
    assertThat(series.nearest(Axis.ITERATION, 0, 29)).isEqualTo(series.get(1));
    assertThat(series.nearest(Axis.ITERATION, 0, 31)).isEqualTo(series.get(2));
    assertThat(series.nearest(Axis.ITERATION, 0, 99)).isEqualTo(series.get(2));
    assertThat(new PointSeries().nearest(Axis.ITERATION, 0, 1)).isNull();
  }

  @Test
  void rangeIgnoresNaN() {
    series.add(new Point(1, 1, 0, 3));
    series.add(new Point(1, 2, 0, Double.NaN));
    series.add(new Point(1, 3, 0, -1));

    assertThat(series.extremes()).isEqualTo(new PointSeries.Extremes(-1, 3));
    assertThat(new PointSeries().extremes()).isNull();
  }

  private void add(int attempt, int... iterations) {
    for (int iteration : iterations) {
      series.add(new Point(attempt, iteration, iteration, iteration));
    }
  }

  private long[] iterations() {
    return IntStream.range(0, series.size()).mapToLong(i -> series.get(i).iteration()).toArray();
  }

  private static Drawing drawing(AxisRange range, int columns) {
    return new Drawing(Axis.ITERATION, 0, 0.9, false, range, columns);
  }
}
