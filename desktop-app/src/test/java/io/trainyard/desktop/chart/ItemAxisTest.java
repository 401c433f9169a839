package io.trainyard.desktop.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.desktop.chart.ItemAxis.Tick;
import java.util.List;
import java.util.Random;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class ItemAxisTest {

  @Test
  void isLogarithmicFromAFactorOfTen() {
    ItemAxis rates = axis(0.0001, 0.0003, 0.01);

    assertThat(rates.logarithmic()).isTrue();
    assertThat(rates.position(0.001)).isCloseTo(0.5, within(1e-9));
    assertThat(axis(32, 64, 256).logarithmic()).isFalse();
    assertThat(axis(0, 0.2, 0.5).logarithmic()).isFalse();
  }

  @Test
  void labelsFewValuesThemselves() {
    assertThat(labels(axis(0.5, 0, 0.2, 0.2))).containsExactly("0.0", "0.2", "0.5");
  }

  @Test
  void labelsRoundNumbersIfThereAreManyValues() {
    double[] shares = DoubleStream.iterate(0.113, share -> share + 0.01).limit(30).toArray();
    double[] rates = DoubleStream.iterate(0.00013, rate -> rate * 1.2).limit(25).toArray();

    assertThat(labels(axis(shares))).containsExactly("0.2", "0.3", "0.4");
    assertThat(labels(axis(rates)))
        .containsExactly("2.0E-4", "5.0E-4", "0.001", "0.002", "0.005", "0.01");
  }

  @Test
  void showsASingleValueInTheMiddle() {
    assertThat(axis(0.2, 0.2).position(0.2)).isEqualTo(0.5);
    assertThat(ItemAxis.ofWords("", List.of("adam")).position(0)).isEqualTo(0.5);
  }

  @Test
  void showsValuesBelowTheRangeAtItsLabelledEnd() {
    ItemAxis axis = ItemAxis.ofScores("", List.of(1.0, 0.95, 0.91, 0.9, 0.1), Double::toString);

    assertThat(axis.position(0.1)).isZero();
    assertThat(labels(axis)).containsExactly("≤ 0.9", "0.91", "0.95", "1.0");
  }

  @Test
  void ticksAreAscendingAndInTheRangeForAnyValues() {
    Random random = new Random(11);
    for (int i = 0; i < 2000; i++) {
      double scale = Math.pow(10, random.nextInt(12) - 6);
      ItemAxis axis = axis(random.doubles(1 + random.nextInt(40), 0, scale).toArray());
      List<Double> ticks = axis.ticks().stream().map(Tick::value).toList();

      assertThat(ticks)
          .hasSizeBetween(1, 20)
          .isSorted()
          .doesNotHaveDuplicates()
          .allMatch(tick -> tick >= axis.range().from() && tick <= axis.range().to());
      double position = random.nextDouble();
      assertThat(axis.range().width() == 0 ? position : axis.position(axis.valueAt(position)))
          .isCloseTo(position, within(1e-6));
    }
  }

  private static ItemAxis axis(double... values) {
    return ItemAxis.ofNumbers("", DoubleStream.of(values).boxed().toList(), Double::toString);
  }

  private static List<String> labels(ItemAxis axis) {
    return axis.ticks().stream().map(Tick::label).toList();
  }
}
