package io.trainyard.desktop.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.trainyard.desktop.chart.PointSeries.Point;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares random curves with the same curves after they were thinned many times. */
class PointThinningTest {
  private static final int COLUMNS = 100;
  private static final int MAX_SIZE = 20 * COLUMNS;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
  void aChartLooksTheSame(long seed) {
    Random random = new Random(seed);
    int length = MAX_SIZE + random.nextInt(40 * MAX_SIZE);
    double[] x = new double[length];
    double[] y = new double[length];
    PointSeries series = new PointSeries(MAX_SIZE);
    for (int i = 0; i < length; i++) {
      // Some sections of a run have far more points than others.
      x[i] = (i == 0 ? 0 : x[i - 1]) + 1 + (i / 5_000 % 2 == 0 ? random.nextInt(50) : 0);
      y[i] = random.nextInt(100) == 0 ? Double.NaN : random.nextGaussian() + Math.sin(i / 3e3);
      series.add(new Point(1, (long) x[i], i, y[i]));
    }
    double[] keptX =
        IntStream.range(0, series.size())
            .mapToObj(series::get)
            .mapToDouble(Point::iteration)
            .toArray();
    double[] keptY =
        IntStream.range(0, series.size()).mapToObj(series::get).mapToDouble(Point::value).toArray();

    assertThat(keptX).hasSizeLessThanOrEqualTo(MAX_SIZE).startsWith(x[0]).endsWith(x[length - 1]);
    double width = (x[length - 1] - x[0]) / COLUMNS;
    for (int column = 0; column < COLUMNS; column++) {
      double from = x[0] + column * width;
      double[] whole = extremes(x, y, from, from + width);
      double[] kept = extremes(keptX, keptY, from - width, from + 2 * width);
      // An extreme value may be hidden by a greater one beside it, but never disappears.
      assertThat(kept[0]).isLessThanOrEqualTo(whole[0]);
      assertThat(kept[1]).isGreaterThanOrEqualTo(whole[1]);
    }
  }

  @Test
  void keepsTheNewestPointsAndAtMostHalfOfAll() {
    int size = 1_600;
    double[] x = new double[size];
    double[] y = new double[size];
    Random random = new Random(1);
    for (int i = 0; i < size; i++) {
      x[i] = i;
      y[i] = random.nextDouble();
    }

    var kept = PointThinning.select(x, y, y.clone(), size);

    assertThat(kept.cardinality()).isLessThanOrEqualTo(size / 2);
    assertThat(kept.nextClearBit(1_200)).isEqualTo(size);
  }

  @Test
  void aSmoothedChartStaysAtTheSameHeight() {
    int length = 50 * MAX_SIZE;
    PointSeries thinned = new PointSeries(MAX_SIZE);
    PointSeries whole = new PointSeries(length);
    Random random = new Random(1);
    for (int i = 1; i <= length; i++) {
      // The losses of batches are often a little below their mean and sometimes far above it.
      double loss = -Math.log(1 - random.nextDouble()) * (1 + 1.0 * i / length);
      thinned.add(new Point(1, i, i, loss));
      whole.add(new Point(1, i, i, loss));
    }

    for (int part = 0; part < 10; part++) {
      AxisRange range = new AxisRange(0.1 * part * length, 0.1 * (part + 1) * length);
      assertThat(smoothedMean(thinned, range))
          .isCloseTo(smoothedMean(whole, range), withinPercentage(5));
    }
  }

  private static double smoothedMean(PointSeries series, AxisRange range) {
    ChartLine line =
        series.smoothed(
            new PointSeries.Drawing(
                PointSeries.Axis.ITERATION, 0, 0.9, false, range, Integer.MAX_VALUE));
    double area = 0;
    for (int i = 1; i < line.size(); i++) {
      area += (line.x()[i] - line.x()[i - 1]) * (line.y()[i] + line.y()[i - 1]) / 2;
    }
    return area / (line.x()[line.size() - 1] - line.x()[0]);
  }

  /** The lowest and highest finite value of a range. */
  private static double[] extremes(double[] x, double[] y, double from, double to) {
    double[] found = {Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY};
    for (int i = 0; i < x.length; i++) {
      if (x[i] >= from && x[i] <= to && Double.isFinite(y[i])) {
        found[0] = Math.min(found[0], y[i]);
        found[1] = Math.max(found[1], y[i]);
      }
    }
    return found;
  }
}
