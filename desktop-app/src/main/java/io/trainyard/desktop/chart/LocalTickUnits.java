package io.trainyard.desktop.chart;

import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.text.NumberFormat;
import java.util.Locale;
import org.jfree.chart.axis.NumberTickUnit;
import org.jfree.chart.axis.NumberTickUnitSource;
import org.jfree.chart.axis.TickUnit;
import org.jfree.chart.axis.TickUnitSource;

/** JFreeChart's tick units with labels in the user's language. Not thread-safe. */
final class LocalTickUnits implements TickUnitSource {
  private static final double SMALLEST_PLAIN = 0.0001 * (1 - 1e-9);

  private final TickUnitSource steps = new NumberTickUnitSource();
  private final Locale locale;
  private final boolean percent;

  LocalTickUnits(Locale locale, boolean percent) {
    this.percent = percent;
    this.locale = locale;
  }

  @Override
  public TickUnit getLargerTickUnit(TickUnit unit) {
    // The library knows only its own units and would return any other one unchanged.
    TickUnit known = steps.getCeilingTickUnit(unit.getSize());
    return labelled(steps.getLargerTickUnit(known));
  }

  @Override
  public TickUnit getCeilingTickUnit(TickUnit unit) {
    return labelled(steps.getCeilingTickUnit(unit));
  }

  @Override
  public TickUnit getCeilingTickUnit(double size) {
    return labelled(steps.getCeilingTickUnit(size));
  }

  /** Uses as many decimals as it takes to distinguish two ticks. */
  private TickUnit labelled(TickUnit unit) {
    if (!percent && unit.getSize() < SMALLEST_PLAIN) {
      return new SmallTickUnit(unit.getSize(), unit.getMinorTickCount());
    }
    double step = percent ? 100 * unit.getSize() : unit.getSize();
    int digits = (int) Math.max(0, -Math.floor(Math.log10(step) + 1e-9));
    NumberFormat format =
        percent
            ? new DecimalFormat("0 %", DecimalFormatSymbols.getInstance(locale))
            : NumberFormat.getNumberInstance(locale);
    format.setMinimumFractionDigits(digits);
    format.setMaximumFractionDigits(digits);
    return new NumberTickUnit(unit.getSize(), format, unit.getMinorTickCount());
  }

  /** A unit whose decimals would not fit beside the axis. */
  private final class SmallTickUnit extends NumberTickUnit {
    private static final long serialVersionUID = 1;

    SmallTickUnit(double size, int minorTicks) {
      super(size, NumberFormat.getNumberInstance(locale), minorTicks);
    }

    @Override
    public String valueToString(double value) {
      return TickLabel.of(value, locale);
    }
  }
}
