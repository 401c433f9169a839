package io.trainyard.desktop.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.geom.Path2D;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LineEnvelopeTest {
  private final double[] x = IntStream.range(0, 400).mapToDouble(i -> 10 + i / 4.0).toArray();
  private final double[] y = IntStream.range(0, 400).mapToDouble(i -> 50 + i % 2 * 10).toArray();

  @Test
  void coversTheZigzagAndASingleSpike() {
    y[202] = 5;

    Path2D area = LineEnvelope.of(x, y, 1).orElseThrow();

    assertThat(area.contains(30, 55)).isTrue();
    assertThat(area.contains(30, 48)).isFalse();
    assertThat(area.contains(x[202], 6)).isTrue();
  }

  @Test
  void leavesSparseLinesAndThoseWithGapsOrTurnsToTheStroke() {
    assertThat(LineEnvelope.of(new double[] {0, 5, 10}, new double[3], 1)).isEmpty();
    assertThat(LineEnvelope.of(new double[] {0, 1, 0.5}, new double[3], 1)).isEmpty();
    y[7] = Double.NaN;
    assertThat(LineEnvelope.of(x, y, 1)).isEmpty();
  }
}
