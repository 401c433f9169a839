package io.trainyard.data.extension.forecast;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.forecast.SeriesReading;
import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.data.heuristics.Shares;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the weekdays and hours that never have a row. Series have gaps there, so that no member
 * trains on them and no backtest counts them; their forecast is 0.
 */
public final class ClosedTimes {
  private static final int WEEK_SECONDS = 7 * TimeStep.DAY_SECONDS;

  /** A time is closed if its having no rows by chance is less likely than this. */
  private static final double CHANCE = 0.001;

  private static final int MIN_WEEKS = 2;
  private static final int MIN_CLOSED = 8;

  /** A time with a few rows counts as closed only if open times have a smaller fraction of gaps. */
  private static final double FEW_GAPS = 0.2;

  private ClosedTimes() {}

  /** Returns a test of whether the time with an index is closed for this series. */
  public static LongPredicate of(Series series, ForecastPreparation model) {
    SeriesReading reading = model.source().reading();
    LongPredicate closed = of(series, model.step(), reading == null ? null : reading.closed());
    for (int input = 0; reading != null && input < series.inputs().size(); input++) {
      if (model.source().inputs().get(input).known()) {
        closed = closed.or(shutBy(series, input, 0)).or(shutBy(series, input, 1));
      }
    }
    return closed;
  }

  /** A known input such as "open" closes its times if they, and hardly any others, were all 0. */
  private static LongPredicate shutBy(Series series, int input, float flag) {
    LongPredicate marked = time -> series.inputAt(input, time) == flag;
    long[] times = LongStream.range(series.first(), series.end()).filter(marked).toArray();
    long zeros = LongStream.of(times).filter(time -> series.valueAt(time) == 0).count();
    boolean neverOther = LongStream.of(times).noneMatch(time -> Math.abs(series.valueAt(time)) > 0);
    boolean explainsZeros =
        Shares.isMost(zeros, series.known().filter(value -> value == 0).count());
    boolean shut = zeros >= MIN_CLOSED && neverOther && explainsZeros;
    return time -> shut && marked.test(time);
  }

  /** One store may close on a day on which the others open. */
  static LongPredicate of(Series series, TimeStep step, @Nullable List<Integer> ofAll) {
    int week = week(step);
    if (ofAll == null || week == 0) {
      return time -> false;
    }
    BitSet closed = new BitSet();
    ofAll.forEach(closed::set);
    find(List.of(series), step).forEach(closed::set);
    // A shop may have begun to open on Sundays.
    int[] lately = new int[week];
    for (long time = series.end() - 4L * week; time < series.end(); time++) {
      if (!Float.isNaN(series.valueAt(time)) && ++lately[Math.floorMod(time, week)] > 1) {
        closed.clear(Math.floorMod(time, week));
      }
    }
    return time -> closed.get(Math.floorMod(time, week));
  }

  /** See {@link SeriesReading#closed}. The series must still have their gaps. */
  static List<Integer> find(List<Series> all, TimeStep step) {
    int week = week(step);
    if (week == 0 || all.stream().allMatch(series -> series.length() < MIN_WEEKS * week)) {
      return List.of();
    }
    long[] times = new long[week];
    long[] values = new long[week];
    for (Series series : all) {
      for (long time = series.first(); time < series.end(); time++) {
        times[Math.floorMod(time, week)]++;
        values[Math.floorMod(time, week)] += Float.isNaN(series.valueAt(time)) ? 0 : 1;
      }
    }
    // A few Sundays of the year may be open.
    IntPredicate rare = at -> values[at] <= (week == 7 ? times[at] / 10 : 0);
    int[] open = IntStream.range(0, week).filter(rare.negate()).toArray();
    double empty =
        1
            - IntStream.of(open).mapToDouble(at -> values[at]).sum()
                / (IntStream.of(open).mapToDouble(at -> times[at]).sum() + 1);
    // An hour that is empty on all seven days has seven times the evidence.
    IntUnaryOperator days =
        at ->
            IntStream.range(0, 7).allMatch(day -> rare.test((at + day * week / 7) % week)) ? 7 : 1;
    return IntStream.range(0, week)
        .filter(at -> rare.test(at) && (values[at] == 0 || empty < FEW_GAPS))
        .filter(at -> Math.pow(empty, (double) times[at] * days.applyAsInt(at)) < CHANCE)
        .boxed()
        .toList();
  }

  /** Returns the steps of a week; 0 unless a step is a day, or divides it by a minute or more. */
  static int week(TimeStep step) {
    return switch (step.unit()) {
      case DAY -> step.count() == 1 ? 7 : 0;
      case SECOND ->
          step.count() >= 60 && TimeStep.DAY_SECONDS % step.count() == 0
              ? WEEK_SECONDS / step.count()
              : 0;
      default -> 0;
    };
  }
}
