package io.trainyard.desktop.chart.items;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.geometry.Point2D;
import org.junit.jupiter.api.Test;

class ItemChartTest {
  private static final List<Point2D> CORNER =
      List.of(new Point2D(0, 0), new Point2D(10, 0), new Point2D(10, 10));

  @Test
  void measuresToTheNearestSegmentOrEnd() {
    assertThat(ItemChart.distanceToLine(CORNER, new Point2D(5, 3))).isEqualTo(3);
    assertThat(ItemChart.distanceToLine(CORNER, new Point2D(12, 5))).isEqualTo(2);
    assertThat(ItemChart.distanceToLine(CORNER, new Point2D(-3, -4))).isEqualTo(5);
  }

  @Test
  void measuresToASinglePoint() {
    assertThat(ItemChart.distanceToLine(List.of(new Point2D(1, 1)), new Point2D(4, 5)))
        .isEqualTo(5);
  }
}
