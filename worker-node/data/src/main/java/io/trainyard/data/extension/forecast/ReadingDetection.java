package io.trainyard.data.extension.forecast;

import io.trainyard.contract.dataset.ReadingOptions;
import io.trainyard.contract.dataset.ReadingOptions.Combine;
import io.trainyard.contract.dataset.ReadingOptions.Missing;
import io.trainyard.contract.forecast.SeriesReading;
import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.data.extension.forecast.holiday.Holidays;
import io.trainyard.data.heuristics.Shares;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.DoubleStream;

/**
 * Decides how rows become series, as far as no option does.
 *
 * @param own the rows at the step that their times have
 */
record ReadingDetection(
    Observations rows,
    RowOrder order,
    SeriesGrid own,
    LabelNameMeaning name,
    ReadingOptions asked) {
  /** A level changes by less than this fraction from row to row. */
  private static final double SMOOTH = 0.03;

  /**
   * Returns whether the rows are events such as receipts: many steps have several, or some have and
   * many have none. A change of the clock repeats only one hour.
   */
  boolean events() {
    long filled = own.steps(values -> values > 0);
    long repeated = own.steps(values -> values > 1);
    boolean beyondClockChanges = repeated > 2 + filled / 50;
    boolean manyEmpty = Shares.isMost(own.steps(values -> values == 0), filled);
    return Shares.exceeds(repeated, filled, 25) || (beyondClockChanges && manyEmpty);
  }

  /** Events that are so dense that most minutes have one are still gathered by day. */
  TimeStep step(StepDetection detection) {
    if (asked.every() != null) {
      return detection.every(asked.every(), own.step());
    }
    boolean dense = own.step().unit() == TimeStep.Unit.SECOND && own.step().count() < 3600;
    return dense && events() && own.rowsVary() && combine().addsUp()
        ? detection.ofEvents()
        : own.step();
  }

  SeriesReading reading(SeriesGrid grid) {
    Combine combine = combine();
    boolean hasLast = combine == Combine.LAST && own.steps(values -> values > 1) > 0;
    boolean gathered =
        events() || hasLast || asked.combine() != null || !grid.step().equals(own.step());
    boolean adds = combine.addsUp() && asked.missing() != Missing.UNKNOWN;
    List<Series> series = own.series(Combine.MEAN);
    boolean zero = adds && (events() || combine == Combine.COUNT || hideZeros(series));
    return new SeriesReading(
        asked,
        combine,
        Objects.requireNonNullElse(asked.missing(), zero ? Missing.ZERO : Missing.UNKNOWN),
        gathered,
        adds ? ClosedTimes.find(grid.series(Combine.COUNT), grid.step()) : null,
        gathered ? PartialPeriods.parts(rows, own.step(), grid.step()) : null,
        null,
        gathered ? LastPeriod.stored(grid, order) : null,
        asked.holidays() == null ? null : Holidays.EDITION);
  }

  /** Returns whether a longer step sums unequal parts: four or five weeks, or days with gaps. */
  boolean sumsUnequalParts(SeriesReading reading) {
    List<Series> all = own.series(Combine.MEAN);
    List<Integer> closed = ClosedTimes.find(all, own.step());
    return reading.combine().addsUp()
        && ((own.step().unit() == TimeStep.Unit.DAY && own.step().count() > 1)
            || (reading.missing() == Missing.UNKNOWN
                && all.stream()
                    .anyMatch(
                        series -> series.gaps(ClosedTimes.of(series, own.step(), closed)) > 0)));
  }

  private Combine combine() {
    return Optional.ofNullable(asked.combine())
        .or(() -> order.running() ? Optional.of(Combine.LAST) : Optional.empty())
        .or(() -> isStockOfItems() ? Optional.of(Combine.SUM) : name.combine())
        .orElseGet(() -> isLevel() ? Combine.MEAN : Combine.SUM);
  }

  /** The same number of rows at each time are those of several items, not a log of one. */
  private boolean isStockOfItems() {
    return name == LabelNameMeaning.STOCK
        && asked.every() == null
        && events()
        && !own.rowsVary()
        && PartialPeriods.parts(rows, own.step(), own.step()) == null;
  }

  /** Measurements change little from row to row, or are often negative. Refunds are rarer. */
  private boolean isLevel() {
    double[] before = DoubleStream.generate(() -> Double.NaN).limit(rows.ids().size()).toArray();
    double changes = 0;
    double sizes = 0;
    long negative = 0;
    for (int row = 0; row < rows.rows(); row++) {
      double change = Math.abs(rows.value(row) - before[rows.series(row)]);
      before[rows.series(row)] = rows.value(row);
      changes += Double.isNaN(change) ? 0 : change;
      sizes += Double.isNaN(change) ? 0 : Math.abs(rows.value(row));
      negative += rows.value(row) < 0 ? 1 : 0;
    }
    boolean smooth = changes > 0 && changes < SMOOTH * sizes;
    return smooth || Shares.exceeds(negative, rows.rows(), 20);
  }

  /** An export that leaves out zeros has none, and its gaps lie where the values come near 0. */
  private boolean hideZeros(List<Series> all) {
    List<Integer> closed = ClosedTimes.find(all, own.step());
    long votes = 0;
    for (Series series : all) {
      double[] values = series.known().sorted().toArray();
      if (Arrays.binarySearch(values, 0) >= 0) {
        return false;
      }
      long gaps = series.gaps(ClosedTimes.of(series, own.step(), closed));
      votes += gaps > 0 && nearZero(values, gaps) ? gaps : -gaps;
    }
    return votes > 0;
  }

  private boolean nearZero(double[] sorted, long gaps) {
    double low = sorted[sorted.length / 10];
    boolean smallCounts = low <= 2 && DoubleStream.of(sorted).allMatch(value -> value % 1 == 0);
    boolean oftenFarBelowMedian = 2 * low <= sorted[sorted.length / 2];
    boolean manyGaps = Shares.exceeds(gaps, sorted.length, 25);
    return smallCounts || (name.combine().isPresent() && manyGaps && oftenFarBelowMedian);
  }
}
