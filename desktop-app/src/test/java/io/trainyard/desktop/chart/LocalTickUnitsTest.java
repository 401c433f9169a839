package io.trainyard.desktop.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.jfree.chart.axis.TickUnit;
import org.junit.jupiter.api.Test;

class LocalTickUnitsTest {
  @Test
  void labelsTicksInTheLanguageWithEnoughDecimals() {
    assertThat(label(Locale.GERMANY, 0.04)).isEqualTo("0,05");
    assertThat(label(Locale.UK, 0.04)).isEqualTo("0.05");
    assertThat(label(Locale.GERMANY, 0.6)).isEqualTo("1");
    assertThat(label(Locale.GERMANY, 800)).isEqualTo("1.000");
  }

  @Test
  void labelsLargerTicksInTheLanguage() {
    LocalTickUnits units = new LocalTickUnits(Locale.GERMANY, false);
    TickUnit larger = units.getLargerTickUnit(units.getCeilingTickUnit(0.04));

    assertThat(larger.valueToString(larger.getSize())).isEqualTo("0,1");
  }

  /** The label of the smallest tick unit that is at least this large. */
  private static String label(Locale locale, double size) {
    TickUnit unit = new LocalTickUnits(locale, false).getCeilingTickUnit(size);
    return unit.valueToString(unit.getSize());
  }

  @Test
  void labelsSharesInPercent() {
    LocalTickUnits units = new LocalTickUnits(Locale.GERMANY, true);
    assertThat(units.getCeilingTickUnit(0.04).valueToString(0.95)).isEqualTo("95 %");
    assertThat(units.getCeilingTickUnit(0.004).valueToString(0.975)).isEqualTo("97,5 %");
  }
}
