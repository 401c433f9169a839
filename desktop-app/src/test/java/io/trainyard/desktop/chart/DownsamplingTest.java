package io.trainyard.desktop.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DownsamplingTest {
  private static final int MILLION = 1_000_000;

  @Test
  void keepsFewPointsUnchanged() {
    ChartLine line = line(new double[] {3, 1, 2}, new AxisRange(0, 2), 100);

    assertThat(values(line)).containsExactly(3, 1, 2);
    assertThat(xValues(line)).containsExactly(0, 1, 2);
  }

  @Test
  void reducesAMillionPointsAndKeepsTheirExtremes() {
    double[] values = noise(MILLION);
    values[123_456] = 1_000;
    values[654_321] = -1_000;

    ChartLine line = line(values, new AxisRange(0, MILLION - 1), 800);

    assertThat(line.size()).isBetween(1_500, 1_604);
    assertThat(line.max()).isEqualTo(1_000);
    assertThat(line.min()).isEqualTo(-1_000);
  }

  @Test
  void keepsMinimumAndMaximumOfEachColumn() {
    double[] values = noise(100_000);
    int columns = 100;

    ChartLine line = line(values, new AxisRange(0, values.length - 1), columns);

    for (int column = 0; column < columns; column++) {
      int from = column * 1_000 + 1;
      double[] own = Arrays.copyOfRange(values, from, from + 998);
      assertThat(values(line))
          .contains(Arrays.stream(own).max().orElseThrow())
          .contains(Arrays.stream(own).min().orElseThrow());
    }
  }

  @Test
  void keepsTheOrderAndTheFirstAndLastPoint() {
    ChartLine line = line(noise(50_000), new AxisRange(0, 49_999), 300);

    assertThat(xValues(line)).isSorted().doesNotHaveDuplicates();
    assertThat(xValues(line)[0]).isZero();
    assertThat(xValues(line)[line.size() - 1]).isEqualTo(49_999);
  }

  @Test
  void keepsOnePointBeyondEachEdge() {
    ChartLine line = line(noise(1_000), new AxisRange(100, 109), 50);

    assertThat(xValues(line)[0]).isEqualTo(99);
    assertThat(xValues(line)[line.size() - 1]).isEqualTo(110);
  }

  @Test
  void keepsAGapOfAColumnOrMore() {
    double[] values = noise(100_000);
    Arrays.fill(values, 40_000, 60_000, Double.NaN);

    ChartLine line = line(values, new AxisRange(0, 99_999), 100);

    double[] inside = xValuesBetween(line, 41_000, 59_000);
    assertThat(inside).isNotEmpty();
    for (int i = 0; i < line.size(); i++) {
      boolean gap = line.x()[i] >= 40_000 && line.x()[i] < 60_000;
      assertThat(Double.isNaN(line.y()[i])).isEqualTo(gap);
    }
  }

  @Test
  void keepsAPeakBesideNaN() {
    double[] values = new double[10_000];
    values[5_000] = Double.NaN;
    values[5_001] = 7;

    assertThat(line(values, new AxisRange(0, 9_999), 10).max()).isEqualTo(7);
  }

  @Test
  void treatsInfinityAsAGap() {
    ChartLine line = line(new double[] {1, Double.POSITIVE_INFINITY, 2}, new AxisRange(0, 2), 100);

    assertThat(values(line)).containsExactly(1, Double.NaN, 2);
  }

  @Test
  void treatsZeroAndNegativesAsGapsOnALogarithmicAxis() {
    double[] values = {1, 0, -2, 3};

    ChartLine line = new Downsampling(count(4), values, 4, true).reduce(new AxisRange(0, 3), 100);

    assertThat(values(line)).containsExactly(1, Double.NaN, Double.NaN, 3);
  }

  @Test
  void isEmptyForNoPoints() {
    assertThat(line(new double[0], new AxisRange(0, 1), 100).size()).isZero();
  }

  private static ChartLine line(double[] values, AxisRange range, int columns) {
    return new Downsampling(count(values.length), values, values.length, false)
        .reduce(range, columns);
  }

  private static double[] values(ChartLine line) {
    return Arrays.copyOf(line.y(), line.size());
  }

  private static double[] xValues(ChartLine line) {
    return Arrays.copyOf(line.x(), line.size());
  }

  private static double[] xValuesBetween(ChartLine line, double from, double to) {
    return Arrays.stream(xValues(line)).filter(x -> x > from && x < to).toArray();
  }

  private static double[] count(int size) {
    double[] count = new double[size];
    Arrays.setAll(count, i -> i);
    return count;
  }

  private static double[] noise(int size) {
    Random random = new Random(7);
    double[] noise = new double[size];
    Arrays.setAll(noise, i -> random.nextDouble());
    return noise;
  }
}
