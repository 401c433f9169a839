package io.trainyard.desktop.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.desktop.chart.PointSeries.Axis;
import io.trainyard.desktop.chart.PointSeries.Point;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChartFrameBuilderTest {
  private final PointSeries points = new PointSeries();
  private final List<ChartSeries> allSeries = List.of(new ChartSeries("loss", 0, points, true, 0));

  @Test
  void axisReachesToTheExpectedEndOfTheRun() {
    fill(100);

    ChartFrame frame =
        frame(
            ValueAxisRange.FROM_ZERO,
            new ChartFrameRequest(Axis.ITERATION, 0, false, null, 400, 50, List.of()));

    assertThat(frame.x()).isEqualTo(new AxisRange(0, 400));
    assertThat(frame.curves().get(0).main().max()).isEqualTo(100);
  }

  @Test
  void keepsRawPointsBehindSmoothedOnes() {
    for (int i = 1; i <= 100; i++) {
      points.add(new Point(1, i, i, i == 50 ? 100 : 1));
    }

    ChartFrame.Curve curve = frame(ValueAxisRange.FROM_ZERO, request(0.9, null)).curves().get(0);

    assertThat(curve.faint().max()).isEqualTo(100);
    assertThat(curve.main().max()).isLessThan(10);
  }

  @Test
  void fitsTheAxisToAConstantAndLeavesOutWhatWouldOverflowIt() {
    points.add(new Point(1, 0, 0, -Double.MAX_VALUE));
    points.add(new Point(1, 1, 1, -200));
    points.add(new Point(1, 2, 2, Double.MAX_VALUE));

    assertThat(frame(ValueAxisRange.FITTING, request(0, null)).y())
        .isEqualTo(new AxisRange(-201, -199));
  }

  @Test
  void limitsZoomToTheData() {
    fill(100);

    ChartFrame frame = frame(ValueAxisRange.FROM_ZERO, request(0, new AxisRange(90, 130)));

    assertThat(frame.x()).isEqualTo(new AxisRange(60, 100));
    assertThat(frame.fullRange()).isEqualTo(new AxisRange(0, 100));
  }

  @Test
  void marksPointsOfAShortUnsmoothedCurve() {
    fill(3);
    List<ChartSeries> plain = List.of(new ChartSeries("validation", 1, points, false, 0));

    ChartFrame frame =
        new ChartFrameBuilder(ValueAxisRange.FROM_ZERO).build(plain, request(0.9, null));

    assertThat(frame.curves().get(0).dots()).isTrue();
  }

  @Test
  void limitsTheAxisOfFractionsToOne() {
    points.add(new Point(1, 1, 1, 0.99));
    points.add(new Point(1, 2, 2, 0.999));

    AxisRange y = frame(ValueAxisRange.SHARE, request(0, null)).y();

    assertThat(y.to()).isEqualTo(1);
    assertThat(y.from()).isBetween(0.98, 0.99);
  }

  @Test
  void leavesOutZeroOnALogarithmicAxis() {
    points.add(new Point(1, 1, 1, 0));
    points.add(new Point(1, 2, 2, 0.01));
    points.add(new Point(1, 3, 3, 10));

    ChartFrame frame =
        frame(
            ValueAxisRange.FROM_ZERO,
            new ChartFrameRequest(Axis.ITERATION, 0, true, null, Double.NaN, 50, List.of()));

    assertThat(frame.y().from()).isPositive().isLessThan(0.01);
  }

  @Test
  void isEmptyWithoutPoints() {
    assertThat(frame(ValueAxisRange.FROM_ZERO, request(0.9, null)).isEmpty()).isTrue();
  }

  private void fill(int count) {
    for (int i = 1; i <= count; i++) {
      points.add(new Point(1, i, i, i));
    }
  }

  private ChartFrame frame(ValueAxisRange scale, ChartFrameRequest request) {
    return new ChartFrameBuilder(scale).build(allSeries, request);
  }

  private static ChartFrameRequest request(
      double smoothing, @org.jspecify.annotations.Nullable AxisRange zoom) {
    return new ChartFrameRequest(Axis.ITERATION, smoothing, false, zoom, Double.NaN, 50, List.of());
  }
}
