package io.trainyard.desktop.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.telemetry.SeriesValues;
import io.trainyard.desktop.chart.PointSeries.Axis;
import io.trainyard.desktop.chart.PointSeries.Drawing;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import org.junit.jupiter.api.Test;

class LoadedCurveTest {
  private static final Drawing ALL =
      new Drawing(Axis.ITERATION, 0, 0, false, new AxisRange(0, 100), 200);

  private static SeriesValues values(double[] x, double... y) {
    DoubleSummaryStatistics range = Arrays.stream(x).summaryStatistics();
    return new SeriesValues("a", x, y, y, range.getMin(), range.getMax(), x.length, true);
  }

  private static LoadedCurve curve(double[] x, double... y) {
    return new LoadedCurve(values(x, y), null);
  }

  @Test
  void putsTheValuesOfAZoomIntoTheWholeCurve() {
    LoadedCurve curve =
        new LoadedCurve(
            values(new double[] {0, 50, 100}, 9, 5, 1), values(new double[] {49, 50, 51}, 6, 5, 4));

    assertThat(curve.raw(ALL).x()).containsExactly(0, 49, 50, 51, 100);
    assertThat(curve.raw(ALL).y()).containsExactly(9, 6, 5, 4, 1);
    assertThat(curve.extent(Axis.ITERATION, 0)).isEqualTo(new AxisRange(0, 100));
  }

  @Test
  void keepsTheLoggedOrderAgainstAMetric() {
    LoadedCurve curve = curve(new double[] {3, 1, 2, 1}, 10, 20, 30, 40);

    assertThat(curve.isAscending()).isFalse();
    assertThat(curve.raw(ALL).y()).containsExactly(10, 20, 30, 40);
  }

  @Test
  void drawsAGroupOnlyWhereAllMembersHaveValues() {
    CurveData group =
        new LoadedCurve.Group(
            List.of(
                curve(new double[] {0, 10, 20, 30}, 0, 2, 4, 6),
                curve(new double[] {0, 20}, 4, 8)));

    assertThat(group.smoothed(ALL).x()).containsExactly(0, 10, 20);
    assertThat(group.smoothed(ALL).y()).containsExactly(2, 4, 6);
    assertThat(group.band(ALL).y()).containsExactly(0, 2, 4, 8, 6, 4);
    assertThat(group.extent(Axis.ITERATION, 0)).isEqualTo(new AxisRange(0, 20));
  }

  @Test
  void fitsTheAxisOfALossToAZoomedRange() {
    var loss =
        new ChartSeries("loss", 0, curve(new double[] {0, 50, 60, 100}, 3, 2.5, 2.4, 2), false, 0);
    var zoomed =
        new ChartFrameRequest(
            Axis.ITERATION, 0, false, new AxisRange(50, 60), Double.NaN, 200, List.of());

    ChartFrame frame = new ChartFrameBuilder(ValueAxisRange.FROM_ZERO).build(List.of(loss), zoomed);

    assertThat(frame.y().from()).isBetween(1.9, 2.0);
  }
}
