package io.trainyard.data.extension.forecast;

import io.trainyard.contract.dataset.ReadingOptions.Every;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.contract.forecast.TimeStep.Unit;
import io.trainyard.data.staging.DatasetErrors;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Finds the step of series from the distances between their times. Most times must lie on the
 * steps; irregular ones, such as those of receipts, are gathered by day or by hour.
 *
 * @param times the different times of each series, rising
 */
record StepDetection(List<double[]> times) {
  private static final int DAY = TimeStep.DAY_SECONDS;
  private static final int HOUR = 3600;
  private static final double MONTH_DAYS = 30.44;
  private static final int SHORTEST_MONTH = 28;
  private static final int DAYS_WORTH_A_SERIES = 21;
  private static final int FIRST_MONDAY = 4;
  private static final double MAJORITY = 0.8;

  /** The steps in seconds at which clocks that run unevenly aim. */
  private static final List<Integer> ROUND_STEPS =
      List.of(1, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, HOUR, 2 * HOUR, 6 * HOUR);

  /** Detects the step of years and counters. */
  TimeStep ofNumbers() {
    boolean years = all().allMatch(time -> time >= 1000 && time <= 2500);
    return step(years ? Unit.YEAR : Unit.NUMBER, commonCount(distances(Unit.NUMBER)));
  }

  TimeStep ofDates() {
    long[] seconds = distances(Unit.SECOND);
    boolean mostlyDaysApart = seconds.length == 0 || seconds[seconds.length / 4] > 0.8 * DAY;
    return mostlyDaysApart ? ofDays() : ofSeconds(seconds);
  }

  private TimeStep ofDays() {
    long[] days = distances(Unit.DAY);
    boolean wholeMonths =
        share(days, gap -> gap >= SHORTEST_MONTH) > MAJORITY
            && share(days, gap -> Math.abs(Math.IEEEremainder((double) gap, MONTH_DAYS)) < 5)
                > MAJORITY;
    boolean fourWeeks = share(days, gap -> gap == SHORTEST_MONTH) >= MAJORITY;
    if (wholeMonths && !fourWeeks) {
      return ofMonths();
    }
    int count = commonCount(days);
    boolean workingDays =
        count == 1
            && LongStream.of(days).filter(gap -> gap == 3).count() > 1
            && dates().allMatch(date -> date.getDayOfWeek().compareTo(DayOfWeek.FRIDAY) <= 0);
    return step(workingDays ? Unit.WORKING_DAY : Unit.DAY, count);
  }

  /** The last working day of a month counts as its end. */
  private TimeStep ofMonths() {
    long[] days = dates().mapToLong(LocalDate::getDayOfMonth).sorted().toArray();
    long usual = days[days.length / 2];
    int day = usual >= 30 ? TimeStep.LAST_DAY : (int) usual;
    int count = commonCount(distances(Unit.MONTH));
    return TimeStep.of(Unit.MONTH, count, anchor(Unit.MONTH, count), day);
  }

  private TimeStep ofSeconds(long[] seconds) {
    long median = seconds[seconds.length / 2];
    if (share(seconds, gap -> gap % median == 0) > MAJORITY
        && share(seconds, gap -> gap == median) > 0.5) {
      return step(Unit.SECOND, (int) Math.min(Integer.MAX_VALUE, median));
    }
    return ROUND_STEPS.stream()
        .filter(step -> share(seconds, gap -> Math.abs(gap - step) <= step / 5) > MAJORITY)
        .findFirst()
        .map(step -> TimeStep.of(Unit.SECOND, step, 0, 1))
        .orElseGet(this::ofEvents);
  }

  TimeStep ofEvents() {
    DoubleSummaryStatistics range = all().summaryStatistics();
    return range.getMax() - range.getMin() >= DAYS_WORTH_A_SERIES * DAY
        ? step(Unit.DAY, 1)
        : new TimeStep(Unit.SECOND, HOUR, 0, 1, true);
  }

  /** Weeks begin on Monday. Throws INVALID_DATASET if the times are too coarse. */
  TimeStep every(Every every, TimeStep own) {
    TimeStep wanted =
        switch (every) {
          case HOUR -> new TimeStep(Unit.SECOND, HOUR, 0, 1, true);
          case DAY -> TimeStep.of(Unit.DAY, 1, 0, 1);
          case WEEK -> new TimeStep(Unit.DAY, 7, FIRST_MONDAY, 1, true);
          case MONTH -> TimeStep.of(Unit.MONTH, 1, 0, 1);
          case QUARTER -> new TimeStep(Unit.MONTH, 3, 0, 1, true);
        };
    if (own.timeAt(0).isEmpty()
        || (own.unit() == Unit.MONTH
            && (wanted.unit() != Unit.MONTH || own.count() > wanted.count()))
        || (own.unit() == Unit.DAY && wanted.unit() == Unit.DAY && own.count() > wanted.count())
        || (every == Every.HOUR && all().allMatch(time -> time % DAY == 0))) {
      throw DatasetErrors.invalidOption("every", ReasonCode.FORECAST_TOO_FINE);
    }
    return own.word().equals(wanted.word()) ? own : wanted;
  }

  private TimeStep step(Unit unit, int count) {
    return TimeStep.of(unit, count, anchor(unit, count), 1);
  }

  /** The latest time that lies on the steps; the last row may be of a week that has not ended. */
  private long anchor(Unit unit, int count) {
    return all()
        .mapToObj(time -> TimeStep.unitsOf(unit, time))
        .collect(
            Collectors.groupingBy(
                units -> Math.floorMod(units, count), Collectors.summarizingLong(Long::longValue)))
        .values()
        .stream()
        .max(
            Comparator.comparingLong(LongSummaryStatistics::getCount)
                .thenComparingLong(LongSummaryStatistics::getMax))
        .orElseThrow()
        .getMax();
  }

  /** The usual distance if most others are its multiples, and otherwise 1. */
  private static int commonCount(long[] sorted) {
    long usual = sorted.length == 0 ? 1 : sorted[sorted.length / 4];
    return usual <= Integer.MAX_VALUE && share(sorted, gap -> gap % usual == 0) > MAJORITY
        ? (int) usual
        : 1;
  }

  /** Returns the distances that are not 0, sorted. */
  private long[] distances(Unit unit) {
    return times.stream()
        .flatMapToLong(ofSeries ->
            IntStream.range(1, ofSeries.length)
                .mapToLong(i ->
                    TimeStep.unitsOf(unit, ofSeries[i]) - TimeStep.unitsOf(unit, ofSeries[i - 1])))
        .filter(distance -> distance > 0)
        .sorted()
        .toArray();
  }

  private static double share(long[] distances, LongPredicate holds) {
    return (double) LongStream.of(distances).filter(holds).count() / Math.max(1, distances.length);
  }

  private DoubleStream all() {
    return times.stream().flatMapToDouble(DoubleStream::of);
  }

  private Stream<LocalDate> dates() {
    return all().mapToObj(time -> LocalDate.ofEpochDay(TimeStep.unitsOf(Unit.DAY, time)));
  }
}
