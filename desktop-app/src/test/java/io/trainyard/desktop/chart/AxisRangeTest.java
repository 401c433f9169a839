package io.trainyard.desktop.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class AxisRangeTest {
  private static final AxisRange WHOLE = new AxisRange(0, 100);

  @Test
  void movesIntoTheOtherRange() {
    assertThat(new AxisRange(-10, 20).within(WHOLE)).isEqualTo(new AxisRange(0, 30));
    assertThat(new AxisRange(90, 120).within(WHOLE)).isEqualTo(new AxisRange(70, 100));
    assertThat(new AxisRange(-50, 500).within(WHOLE)).isEqualTo(WHOLE);
    assertThat(new AxisRange(10, 20).within(WHOLE)).isEqualTo(new AxisRange(10, 20));
  }

  @Test
  void zoomsAroundAFixedValue() {
    assertThat(WHOLE.zoomed(25, 0.5)).isEqualTo(new AxisRange(12.5, 62.5));
  }

  @Test
  void movesByAFractionOfItsWidth() {
    assertThat(new AxisRange(10, 20).moved(-0.5)).isEqualTo(new AxisRange(5, 15));
  }

  @Test
  void rejectsAnEndBeforeTheStart() {
    assertThatThrownBy(() -> new AxisRange(2, 1)).isInstanceOf(IllegalArgumentException.class);
  }
}
