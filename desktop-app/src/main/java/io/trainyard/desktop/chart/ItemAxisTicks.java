package io.trainyard.desktop.chart;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/** Chooses the values that get a label on an {@link ItemAxis}. */
public final class ItemAxisTicks {
  private static final int MAX_OPTIONS = 6;

  /** The least distance between two labels, as a fraction of the axis. */
  static final double MIN_DISTANCE = 0.09;

  private static final int INTERVALS = 4;
  private static final int FEW_DECADES = 2;

  private ItemAxisTicks() {}

  /**
   * Labels every value if there are few of them, otherwise round numbers.
   *
   * @param distinct the values of the items in ascending order, at least one
   */
  static List<Double> of(ItemAxis axis, List<Double> distinct) {
    if (distinct.size() <= MAX_OPTIONS && areApart(axis, distinct)) {
      return distinct;
    }
    List<Double> round =
        axis.logarithmic() ? powers(axis.range()) : multiples(axis.range(), INTERVALS);
    return round.size() > 1 ? round : List.of(axis.range().from(), axis.range().to());
  }

  private static boolean areApart(ItemAxis axis, List<Double> values) {
    for (int i = 1; i < values.size(); i++) {
      if (axis.position(values.get(i)) - axis.position(values.get(i - 1)) < MIN_DISTANCE) {
        return false;
      }
    }
    return true;
  }

  /**
   * Powers of ten for a logarithmic axis, with their double and their fivefold if there is space.
   *
   * @param most how many labels fit beside the axis
   */
  public static List<Double> logarithmic(AxisRange range, int most) {
    List<Double> fine = powers(range, 1, 2, 5);
    if (fine.size() < 2) {
      return multiples(range, INTERVALS);
    } else if (fine.size() <= most) {
      return fine;
    }
    List<Double> tens = powers(range, 1);
    int step = Math.max(1, (tens.size() + most - 1) / Math.max(1, most));
    return tens.size() < 2
        ? fine
        : tens.stream().filter(ten -> tens.indexOf(ten) % step == 0).toList();
  }

  /** Powers of ten; over few decades also their double and their fivefold. */
  private static List<Double> powers(AxisRange range) {
    double decades = Math.floor(Math.log10(range.to())) - Math.floor(Math.log10(range.from()));
    return decades <= FEW_DECADES ? powers(range, 1, 2, 5) : powers(range, 1);
  }

  private static List<Double> powers(AxisRange range, int... factors) {
    int first = (int) Math.floor(Math.log10(range.from()));
    int last = (int) Math.floor(Math.log10(range.to()));
    List<Double> ticks = new ArrayList<>();
    for (int exponent = first; exponent <= last; exponent++) {
      for (int factor : factors) {
        addIfWithin(range, BigDecimal.valueOf(factor).scaleByPowerOfTen(exponent), ticks);
      }
    }
    return ticks;
  }

  static List<Double> multiples(AxisRange range, int intervals) {
    BigDecimal step = roundStep(range.width() / intervals);
    long first = (long) Math.floor(range.from() / step.doubleValue());
    long last = (long) Math.ceil(range.to() / step.doubleValue());
    List<Double> ticks = new ArrayList<>();
    for (long i = first; i <= last; i++) {
      addIfWithin(range, step.multiply(BigDecimal.valueOf(i)), ticks);
    }
    return ticks;
  }

  /** The next number that is 1, 2 or 5 times a power of ten. */
  private static BigDecimal roundStep(double least) {
    int exponent = (int) Math.floor(Math.log10(least));
    for (int factor : new int[] {1, 2, 5}) {
      BigDecimal step = BigDecimal.valueOf(factor).scaleByPowerOfTen(exponent);
      if (step.doubleValue() >= least) {
        return step;
      }
    }
    return BigDecimal.ONE.scaleByPowerOfTen(exponent + 1);
  }

  private static void addIfWithin(AxisRange range, BigDecimal exact, List<Double> ticks) {
    double value = exact.doubleValue();
    if (value >= range.from() && value <= range.to()) {
      ticks.add(value);
    }
  }
}
