package io.trainyard.contract.internal.chart;

import java.math.BigDecimal;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Chooses round values to label on an axis, for all charts of the window and of the report. */
public final class RoundTicks {
  private static final int USUAL_INTERVALS = 4;

  private RoundTicks() {}

  /** Returns the smallest step that is 1, 2 or 5 times a power of ten, and at least this large. */
  public static double step(double min) {
    int exponent = (int) Math.floor(Math.log10(min));
    return IntStream.of(1, 2, 5)
        .mapToDouble(factor -> exact(factor, exponent))
        .filter(step -> step >= min)
        .findFirst()
        .orElse(exact(1, exponent + 1));
  }

  /** Returns round values that divide a range into at most so many intervals. */
  public static List<Double> linear(double from, double to, int intervals) {
    return from == to ? List.of(from) : multiples(from, to, step((to - from) / intervals));
  }

  /** Returns the multiples of a step within a range, without errors such as 0.30000000000000004. */
  public static List<Double> multiples(double from, double to, double step) {
    return LongStream.rangeClosed((long) Math.floor(from / step), (long) Math.ceil(to / step))
        .mapToObj(i -> BigDecimal.valueOf(step).multiply(BigDecimal.valueOf(i)).doubleValue())
        .filter(value -> value >= from && value <= to)
        .toList();
  }

  /**
   * Returns powers of ten for a logarithmic axis, and two and five times them if there is space.
   *
   * @param maxTicks how many labels fit beside the axis
   */
  public static List<Double> logarithmic(double from, double to, int maxTicks) {
    List<Double> fine = powers(from, to, 1, 2, 5);
    if (fine.size() < 2) {
      return linear(from, to, USUAL_INTERVALS);
    }
    List<Double> tens = powers(from, to, 1);
    if (fine.size() <= maxTicks || tens.size() < 2) {
      return fine;
    }
    int every = Math.max(1, (tens.size() + maxTicks - 1) / Math.max(1, maxTicks));
    return tens.stream().filter(ten -> tens.indexOf(ten) % every == 0).toList();
  }

  /** Returns the values within a range that are one of these factors times a power of ten. */
  public static List<Double> powers(double from, double to, int... factors) {
    return IntStream.rangeClosed(
            (int) Math.floor(Math.log10(from)), (int) Math.floor(Math.log10(to)))
        .boxed()
        .flatMap(exponent -> IntStream.of(factors).mapToObj(factor -> exact(factor, exponent)))
        .filter(value -> value >= from && value <= to)
        .toList();
  }

  private static double exact(int factor, int exponent) {
    return BigDecimal.valueOf(factor).scaleByPowerOfTen(exponent).doubleValue();
  }
}
