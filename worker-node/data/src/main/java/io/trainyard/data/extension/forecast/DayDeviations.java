package io.trainyard.data.extension.forecast;

import io.trainyard.contract.forecast.TimeStep;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.IntStream;

/** How far each day of a series lies from the same weekday in the weeks around it. */
final class DayDeviations {
  private static final int WEEKS = 3;

  /** Keeps the logarithm of a day without sales finite. */
  private static final double OFFSET = 0.1;

  /** Four in five normally distributed values lie within this many standard deviations. */
  private static final double NORMAL = 1.28;

  private static final double MIN_NOISE = 0.01;

  /** The deviation is on a logarithmic scale. A planned day has an unusual input that was known. */
  record Day(LocalDate date, double deviation, boolean planned) {}

  /**
   * What it takes to believe in an effect.
   *
   * @param days how many days must show it
   * @param strength its size in standard errors, against the usual noise
   * @param chance how seldom days that are drawn at random lie as far out, against rare peaks
   */
  record Proof(int days, double strength, double chance) {}

  private final Series series;
  private final int week;
  private final List<Day> days = new ArrayList<>();
  private final double[] sorted;
  private final double noise;

  DayDeviations(Series series, TimeStep step) {
    this.series = series;
    this.week = week(step);
    long from = series.first();
    while (from < series.end()) {
      LocalDate date = dateOf(step, from);
      long to = from + 1;
      while (week > 7 && dateOf(step, to).equals(date)) {
        to++;
      }
      add(date, from, to);
      from = to;
    }
    sorted = days.stream().mapToDouble(Day::deviation).sorted().toArray();
    double[] sizes = Arrays.stream(sorted).map(Math::abs).sorted().toArray();
    noise = Math.max(MIN_NOISE, sizes.length == 0 ? 0 : sizes[sizes.length * 4 / 5] / NORMAL);
  }

  /** Returns the number of steps in a week, or 0 if a step can span several days. */
  static int week(TimeStep step) {
    return step.unit() == TimeStep.Unit.WORKING_DAY && step.count() == 1
        ? 5
        : ClosedTimes.week(step);
  }

  static LocalDate dateOf(TimeStep step, long time) {
    return step.timeAt(time).orElseThrow().toLocalDate();
  }

  List<Day> days() {
    return days;
  }

  private void add(LocalDate date, long from, long to) {
    double actual = 0;
    double usual = 0;
    for (long time = from; time < to; time++) {
      double around = usualAt(time);
      if (Double.isFinite(around + series.valueAt(time))) {
        actual += series.valueAt(time);
        usual += around;
      }
    }
    if (usual > 0) {
      double ratio = (Math.max(0, actual) / usual + OFFSET) / (1 + OFFSET);
      days.add(new Day(date, StrictMath.log(ratio), isPlanned((from + to) / 2)));
    }
  }

  /** Takes the median, because a neighbouring week may be special, too. */
  private double usualAt(long time) {
    double[] around = new double[2 * WEEKS];
    int count = 0;
    for (long away = -WEEKS; away <= WEEKS; away++) {
      float value = series.valueAt(time + away * week);
      if (away != 0 && !Float.isNaN(value)) {
        around[count++] = value;
      }
    }
    Arrays.sort(around, 0, count);
    return count < WEEKS ? Double.NaN : median(around, count);
  }

  private boolean isPlanned(long time) {
    return IntStream.range(0, series.inputs().size())
        .filter(input -> series.inputs().get(input).length > series.length())
        .anyMatch(input -> {
          float before = series.inputAt(input, time - 2L * week);
          return before == series.inputAt(input, time + 2L * week)
              && Math.abs(series.inputAt(input, time) - before) > 0;
        });
  }

  /** Returns the factor by which these days multiply the series; empty unless they prove it. */
  OptionalDouble factor(List<Day> alike, Proof proof) {
    double[] own = alike.stream().mapToDouble(Day::deviation).sorted().toArray();
    double effect = median(own, own.length);
    boolean proven =
        own.length >= proof.days()
            && Math.abs(effect) * Math.sqrt(own.length) >= proof.strength() * noise
            && chance(own, effect > 0) <= proof.chance();
    return proven
        ? OptionalDouble.of(Math.max(0, StrictMath.exp(effect) * (1 + OFFSET) - OFFSET))
        : OptionalDouble.empty();
  }

  /** Returns the probability that so many days lie as far out, for the least likely majority. */
  private double chance(double[] own, boolean above) {
    double least = 1;
    double choices = 1;
    for (int count = own.length; 2 * count > own.length; count--) {
      double reached = own[above ? own.length - count : count - 1];
      long asFar =
          Arrays.stream(sorted).filter(any -> above ? any >= reached : any <= reached).count();
      least = Math.min(least, choices * StrictMath.pow((double) asFar / sorted.length, count));
      choices *= count / (own.length - count + 1.0);
    }
    return least;
  }

  private static double median(double[] rising, int count) {
    return (rising[(count - 1) / 2] + rising[count / 2]) / 2;
  }
}
