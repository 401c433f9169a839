package io.trainyard.desktop.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.internal.chart.RoundTicks;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class TickLabelTest {
  @Test
  void shortensSmallValuesSoThatTheyFitBesideAnAxis() {
    assertThat(TickLabel.of(0.02, Locale.GERMANY)).isEqualTo("0,02");
    assertThat(TickLabel.of(2000, Locale.UK)).isEqualTo("2000");
    assertThat(TickLabel.of(0.00005, Locale.UK)).isEqualTo("5e-5");
    assertThat(TickLabel.of(0.00035, Locale.GERMANY)).isEqualTo("3,5e-4");
    assertThat(TickLabel.of(0, Locale.UK)).isEqualTo("0");
  }

  @Test
  void labelsALogarithmicAxisAtOneTwoAndFive() {
    assertThat(RoundTicks.logarithmic(0.018, 1.2, 10))
        .containsExactly(0.02, 0.05, 0.1, 0.2, 0.5, 1.0);
    assertThat(RoundTicks.logarithmic(0.0009, 12, 6)).containsExactly(0.001, 0.01, 0.1, 1.0, 10.0);
    assertThat(RoundTicks.logarithmic(0.21, 0.45, 10)).containsExactly(0.3, 0.4);
  }

  @Test
  void labelsTicksInTheLanguageWithEnoughDecimals() {
    assertThat(TickLabel.ofMultiple(0.1, 0.05, false, Locale.GERMANY)).isEqualTo("0,10");
    assertThat(TickLabel.ofMultiple(0.05, 0.05, false, Locale.UK)).isEqualTo("0.05");
    assertThat(TickLabel.ofMultiple(1000, 500, false, Locale.GERMANY)).isEqualTo("1.000");
    assertThat(TickLabel.ofMultiple(0.00004, 0.00002, false, Locale.UK)).isEqualTo("4e-5");
  }

  @Test
  void labelsFractionsInPercent() {
    assertThat(TickLabel.ofMultiple(0.95, 0.05, true, Locale.GERMANY)).isEqualTo("95 %");
    assertThat(TickLabel.ofMultiple(0.975, 0.005, true, Locale.GERMANY)).isEqualTo("97,5 %");
  }
}
