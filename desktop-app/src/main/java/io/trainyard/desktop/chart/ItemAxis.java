package io.trainyard.desktop.chart;

import io.trainyard.contract.internal.chart.RoundTicks;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An axis for one value of each item, such as one hyperparameter of all trials. Immutable.
 *
 * @param range values outside it are shown at its ends
 * @param logarithmic whether equal distances are equal factors
 * @param ticks labelled values in ascending order
 */
public record ItemAxis(String title, AxisRange range, boolean logarithmic, List<Tick> ticks) {
  private static final int INTERVALS = 4;
  private static final int FINE_INTERVALS = 8;
  private static final int FEW_DECADES = 2;
  private static final int MAX_LABELLED_VALUES = 6;

  /** The least distance between two labels, as a fraction of the axis. */
  private static final double MIN_DISTANCE = 0.09;

  private static final double LOGARITHMIC_FACTOR = 10;

  /** Scores that are this many times as far from the best as the median need no room. */
  private static final double OUTLIER = 4;

  public record Tick(double value, String label) {}

  public ItemAxis {
    ticks = List.copyOf(ticks);
  }

  /**
   * An axis from the lowest to the highest of these numbers, logarithmic if they span a factor of
   * 10 or more.
   *
   * @param numbers the numbers of all items; NaN for missing ones
   */
  public static ItemAxis ofNumbers(
      String title, List<Double> numbers, DoubleFunction<String> format) {
    List<Double> distinct =
        numbers.stream().filter(number -> !number.isNaN()).distinct().sorted().toList();
    if (distinct.isEmpty()) {
      return new ItemAxis(title, new AxisRange(0, 1), false, List.of());
    }
    double from = distinct.get(0);
    double to = distinct.getLast();
    boolean logarithmic = from > 0 && to / from >= LOGARITHMIC_FACTOR;
    ItemAxis bare = new ItemAxis(title, new AxisRange(from, to), logarithmic, List.of());
    return bare.withTicks(bare.tickValues(distinct), format);
  }

  /** A linear axis without a title that holds these finite values, with round ticks. */
  public static ItemAxis around(DoubleStream values, DoubleFunction<String> format) {
    DoubleSummaryStatistics all = values.summaryStatistics();
    AxisRange range =
        all.getCount() == 0 ? new AxisRange(0, 1) : new AxisRange(all.getMin(), all.getMax());
    List<Double> ticks = RoundTicks.linear(range.from(), range.to(), FINE_INTERVALS);
    return new ItemAxis("", range, false, List.of()).withTicks(ticks, format);
  }

  /** An axis for words; the value of an item is the index of its word. */
  public static ItemAxis ofWords(String title, List<String> words) {
    List<Tick> ticks =
        IntStream.range(0, words.size()).mapToObj(i -> new Tick(i, words.get(i))).toList();
    return new ItemAxis(title, new AxisRange(0, Math.max(0, words.size() - 1)), false, ticks);
  }

  /** Labels every one of these ascending values if they are few, and otherwise round numbers. */
  private List<Double> tickValues(List<Double> values) {
    boolean apart =
        IntStream.range(1, values.size())
            .allMatch(i -> position(values.get(i)) - position(values.get(i - 1)) >= MIN_DISTANCE);
    if (values.size() <= MAX_LABELLED_VALUES && apart) {
      return values;
    }
    List<Double> round = roundValues(range.from(), range.to());
    return round.size() > 1 ? round : List.of(range.from(), range.to());
  }

  private List<Double> roundValues(double from, double to) {
    if (!logarithmic) {
      return RoundTicks.linear(from, to, INTERVALS);
    }
    return Math.floor(Math.log10(to)) - Math.floor(Math.log10(from)) <= FEW_DECADES
        ? RoundTicks.powers(from, to, 1, 2, 5)
        : RoundTicks.powers(from, to, 1);
  }

  private ItemAxis withTicks(List<Double> values, DoubleFunction<String> format) {
    return new ItemAxis(
        title,
        range,
        logarithmic,
        values.stream().map(value -> new Tick(value, format.apply(value))).toList());
  }

  /**
   * An axis for scores. It leaves no room for very bad ones, so that the good ones can be told
   * apart.
   *
   * @param values at least one, the best first
   */
  public static ItemAxis ofScores(
      String title, List<Double> values, DoubleFunction<String> format) {
    double best = values.get(0);
    double reach = OUTLIER * Math.abs(values.get(values.size() / 2) - best);
    List<Double> shown =
        values.stream().filter(value -> reach == 0 || Math.abs(value - best) <= reach).toList();
    ItemAxis axis = ofNumbers(title, shown, format);
    double end = shown.getLast();
    return shown.size() == values.size()
        ? axis
        : axis.withEnd(new Tick(end, (end < best ? "≤ " : "≥ ") + format.apply(end)));
  }

  /** Labels an end, where the items with values beyond it are shown, too. */
  private ItemAxis withEnd(Tick end) {
    Stream<Tick> others =
        ticks.stream()
            .filter(
                tick -> Math.abs(position(tick.value()) - position(end.value())) >= MIN_DISTANCE);
    List<Tick> all =
        Stream.concat(Stream.of(end), others)
            .sorted(Comparator.comparingDouble(Tick::value))
            .toList();
    return new ItemAxis(title, range, logarithmic, all);
  }

  /** Where a value is on the axis, from 0 to 1; in the middle if there is only one value. */
  public double position(double value) {
    double width = scaled(range.to()) - scaled(range.from());
    if (width == 0) {
      return 0.5;
    }
    double within = Math.max(range.from(), Math.min(range.to(), value));
    return (scaled(within) - scaled(range.from())) / width;
  }

  /** The ticks with their positions instead of their values. */
  public List<Tick> placedTicks() {
    return ticks.stream().map(tick -> new Tick(position(tick.value()), tick.label())).toList();
  }

  /** The value at a position from 0 to 1. */
  public double valueAt(double position) {
    if (position <= 0 || position >= 1) {
      return position <= 0 ? range.from() : range.to();
    }
    double at = scaled(range.from()) + position * (scaled(range.to()) - scaled(range.from()));
    return logarithmic ? Math.pow(10, at) : at;
  }

  private double scaled(double value) {
    return logarithmic ? Math.log10(value) : value;
  }
}
