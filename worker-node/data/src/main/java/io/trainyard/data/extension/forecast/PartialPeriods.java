package io.trainyard.data.extension.forecast;

import io.trainyard.contract.forecast.SeriesReading;
import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.contract.forecast.TimeStep.Unit;
import io.trainyard.data.heuristics.Shares;
import java.time.ZoneOffset;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.function.DoublePredicate;
import java.util.function.IntToDoubleFunction;
import java.util.function.LongToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Finds a first or last period of which a table has only a part. */
record PartialPeriods(TimeStep step, SeriesReading reading) {
  /** A period is partial if its empty parts are less likely than this. */
  private static final double CHANCE = 0.02;

  private static final Set<String> LONG_STEPS = Set.of("week", "month", "quarter", "year");
  private static final int COMPARED = 120;

  /** The smallest fall that counts, on a logarithmic scale. */
  private static final double MIN_FALL = 0.2;

  /** A change is unusual at this multiple of the 95th percentile of earlier changes. */
  private static final double UNUSUAL = 2.5;

  /** Returns null if the times of the rows say no more than their period. */
  static SeriesReading.@Nullable Parts parts(Observations rows, TimeStep own, TimeStep step) {
    boolean coarse = own.unit() == Unit.MONTH || (own.unit() == Unit.DAY && own.count() > 1);
    if ((coarse && own.equals(step)) || step.timeAt(0).isEmpty()) {
      return null;
    }
    int seconds =
        step.unit() == Unit.SECOND ? 60 : step.seasons().contains(7) ? 3600 : TimeStep.DAY_SECONDS;
    TimeStep part = coarse ? own : new TimeStep(Unit.SECOND, seconds, 0, 1, true);
    LongSummaryStatistics range = rows.valueTimes().mapToLong(part::indexOf).summaryStatistics();
    Set<Long> filled = rows.valueTimes().mapToObj(part::indexOf).collect(Collectors.toSet());
    int cycle = coarse ? 1 : seconds == 60 ? 60 : ClosedTimes.week(part);
    int[] seen = new int[cycle];
    filled.forEach(index -> seen[Math.floorMod(index, cycle)]++);
    IntToDoubleFunction all =
        at ->
            Math.floorDiv(range.getMax() - at, cycle)
                - Math.floorDiv(range.getMin() - 1 - at, cycle)
                + 0.05;
    List<Float> empty =
        IntStream.range(0, cycle)
            .mapToObj(at -> (float) (1 - seen[at] / all.applyAsDouble(at)))
            .toList();
    boolean finer =
        filled.size() > 1.5 * rows.valueTimes().mapToLong(step::indexOf).distinct().count();
    return finer ? new SeriesReading.Parts(part, empty) : null;
  }

  /** Returns whether rows are usual in the same period before (-1) or after (1) a time. */
  boolean lacksRows(double time, int direction) {
    return lacksParts(time, direction, start -> step.indexOf(start) == step.indexOf(time));
  }

  /** Returns whether rows are usual after one time and before another. */
  boolean lacksRowsBetween(double from, double to) {
    SeriesReading.Parts parts = reading.parts();
    return parts != null
        && lacksParts(from, 1, start -> parts.step().indexOf(start) < parts.step().indexOf(to));
  }

  private boolean lacksParts(double time, int direction, DoublePredicate within) {
    SeriesReading.Parts parts = reading.parts();
    if (parts == null || Boolean.TRUE.equals(reading.asked().keepPartial())) {
      return false;
    }
    double chance = 1;
    for (long part = parts.step().indexOf(time) + direction; ; part += direction) {
      long start = parts.step().timeAt(part).orElseThrow().toEpochSecond(ZoneOffset.UTC);
      if (chance < CHANCE || !within.test((double) start)) {
        return chance < CHANCE;
      }
      chance *= parts.empty().get(Math.floorMod(part, parts.empty().size()));
    }
  }

  /** Returns whether the period of the latest row is to be left out. */
  boolean isUnfinished(double latest) {
    Boolean keep = reading.asked().keepPartial();
    return keep == null ? lacksRows(latest, 1) : !keep;
  }

  /** Returns whether the last amount is far too low, and the times cannot tell if it is final. */
  boolean mayBeUnfinished(List<Series> all, double latest) {
    return reading.asked().keepPartial() == null
        && reading.parts() == null
        && reading.combine().addsUp()
        && LONG_STEPS.contains(step.word())
        && breaksOff(all, step.indexOf(latest));
  }

  /** Returns whether nearly all series fall far more than ever in the last period, not before. */
  private boolean breaksOff(List<Series> all, long last) {
    List<Series> present = all.stream().filter(series -> series.valueAt(last) >= 0).toList();
    long falling =
        present.stream()
            .filter(series -> !(series.valueAt(last) > 0.9 * series.valueAt(last - 1)))
            .count();
    int season = step.season(COMPARED);
    boolean seasonal = season > 1 && !Double.isNaN(change(present, last - 2L * season));
    LongToDoubleFunction surprise =
        time -> change(present, time) - (seasonal ? change(present, time - season) : 0);
    double[] usual =
        LongStream.range(last - COMPARED, last - 1)
            .mapToDouble(surprise)
            .map(Math::abs)
            .filter(Double::isFinite)
            .sorted()
            .toArray();
    if (usual.length < Horizons.MIN_VALUES || !Shares.reaches(falling, present.size(), 75)) {
      return false;
    }
    double limit = Math.max(MIN_FALL, UNUSUAL * usual[usual.length * 19 / 20]);
    boolean fallsNow = change(present, last) < -MIN_FALL && surprise.applyAsDouble(last) < -limit;
    boolean steadyBefore = surprise.applyAsDouble(last - 1) > -limit / 2;
    return fallsNow && steadyBefore;
  }

  /** The logarithm of the factor by which the total grew; NaN without values. */
  private static double change(List<Series> all, long time) {
    List<Series> both =
        all.stream()
            .filter(series -> !Float.isNaN(series.valueAt(time) + series.valueAt(time - 1)))
            .toList();
    LongToDoubleFunction total =
        at -> both.stream().mapToDouble(series -> series.valueAt(at)).sum();
    return Math.log(total.applyAsDouble(time) / total.applyAsDouble(time - 1));
  }
}
