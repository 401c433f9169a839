package io.trainyard.data.extension.forecast;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.forecast.ForecastSource;
import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.data.extension.forecast.DayDeviations.Day;
import io.trainyard.data.extension.forecast.DayDeviations.Proof;
import io.trainyard.data.extension.forecast.holiday.Holidays;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.NamingNotes;
import java.time.LocalDate;
import java.time.MonthDay;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The days on which one series is far from usual in every year, such as 25 December, each with its
 * factor. A forecast's members get the series without them, and their predictions get them back.
 */
public final class SpecialDays {
  /** Among hundreds of days, some look special by chance. */
  private static final Proof STRICT = new Proof(2, 5.5, 5e-5);

  /** The weaker proof for the few days that are known to be special to many series. */
  private static final Proof MILD = new Proof(1, 3, 0.02);

  private static final Set<MonthDay> TURN_OF_YEAR =
      Set.of(
          MonthDay.of(12, 24),
          MonthDay.of(12, 25),
          MonthDay.of(12, 26),
          MonthDay.of(12, 31),
          MonthDay.of(1, 1));

  /** Dividing by a smaller factor would blow up the noise, so such a day becomes a gap. */
  private static final double MIN_DIVISOR = 0.5;

  /** Below this factor, it does no harm that an input explains the same drop. */
  private static final double SHUT = 0.2;

  private static final int NOTED_SERIES = 20;
  private static final int NOTED_DAYS = 10;

  /** Days with the same key share a factor. */
  private record Rule(Function<LocalDate, @Nullable Object> key, Map<Object, Double> factors) {}

  private final TimeStep step;
  private final List<Rule> rules = new ArrayList<>();

  private SpecialDays(TimeStep step) {
    this.step = step;
  }

  /**
   * Estimates the factors from what {@link Series#before} gives. Models of 0.3.0 have no special
   * days.
   */
  public static SpecialDays of(Series past, ForecastSource source, TimeStep step) {
    SpecialDays special = new SpecialDays(step);
    // Factors say nothing about values around 0, but a few days may have more returns than sales.
    boolean amounts =
        !Shares.exceeds(past.known().filter(value -> value < 0).count(), past.length(), 2);
    if (source.reading() != null && DayDeviations.week(step) > 0 && amounts) {
      special.learn(new DayDeviations(past, step), Holidays.of(source).orElse(null));
    }
    return special;
  }

  /** Throws INVALID_DATASET if the holidays that were asked for cannot be used. */
  static void checkHolidays(ForecastSource source, TimeStep step) {
    if (Holidays.of(source).isPresent() && DayDeviations.week(step) == 0) {
      throw DatasetErrors.invalidOption("holidays", ReasonCode.FORECAST_HOLIDAYS_NEED_DAYS);
    }
  }

  /** Names the special days within the forecasts of the first series. */
  static Optional<String> note(
      List<Series> all, ForecastSource source, TimeStep step, int horizon) {
    Set<String> dates = new TreeSet<>();
    for (Series series : all.subList(0, Math.min(all.size(), NOTED_SERIES))) {
      SpecialDays special = of(series.before(series.end(), source, horizon), source, step);
      LongStream.range(series.end(), series.end() + horizon)
          .filter(time -> special.factorAt(time) != 1)
          .forEach(time -> dates.add(DayDeviations.dateOf(step, time).toString()));
    }
    return NamingNotes.of(ImportNote.FORECAST_SPECIAL_DAYS, dates, NOTED_DAYS);
  }

  /** The first rule that has a factor for a day decides, and the later ones do not see that day. */
  private void learn(DayDeviations past, @Nullable Holidays holidays) {
    if (holidays != null) {
      learn(past, MILD, holidays::nameOf);
    }
    learn(
        past,
        MILD,
        date -> TURN_OF_YEAR.contains(MonthDay.from(date)) ? MonthDay.from(date) : null);
    learn(past, STRICT, MonthDay::from);
    if (holidays != null) {
      learn(past, MILD, date -> holidays.nameOf(date.plusDays(1)));
      learn(past, MILD, date -> holidays.nameOf(date.minusDays(1)));
    }
    // Such as the fourth Thursday of November, and the last Monday of May.
    learn(past, STRICT, date -> weekday(date, date.getDayOfMonth() - 1));
    learn(past, STRICT, date -> weekday(date, date.lengthOfMonth() - date.getDayOfMonth()));
    if (holidays != null) {
      learnUnseen(past, holidays);
    }
  }

  private static Object weekday(LocalDate date, int daysFromEdge) {
    return List.of(date.getMonth(), date.getDayOfWeek(), daysFromEdge / 7);
  }

  private void learn(DayDeviations past, Proof proof, Function<LocalDate, @Nullable Object> key) {
    Map<Object, List<Day>> alike = new HashMap<>();
    for (Day day : past.days()) {
      Object of = key.apply(day.date());
      if (of != null && factorOf(day.date()) == null) {
        alike.computeIfAbsent(of, first -> new ArrayList<>()).add(day);
      }
    }
    add(past, proof, key, alike);
  }

  /** A holiday that the history lacks is like the others. */
  private void learnUnseen(DayDeviations past, Holidays holidays) {
    List<Day> seen =
        past.days().stream().filter(day -> holidays.nameOf(day.date()) != null).toList();
    Set<String> names =
        seen.stream().map(day -> holidays.nameOf(day.date())).collect(Collectors.toSet());
    if (!seen.isEmpty()) {
      add(
          past,
          MILD,
          date -> holidays.nameOf(date) != null && !names.contains(holidays.nameOf(date)),
          Map.of(true, seen));
    }
  }

  private void add(
      DayDeviations past,
      Proof proof,
      Function<LocalDate, @Nullable Object> key,
      Map<Object, List<Day>> alike) {
    Map<Object, Double> factors = new HashMap<>();
    alike.forEach((of, days) -> {
      // The members learn what a column such as "holiday" does, and it must not count twice.
      boolean planned = Shares.isMost(days.stream().filter(Day::planned).count(), days.size());
      past.factor(days, proof)
          .ifPresent(factor -> factors.put(of, planned && factor > SHUT ? 1 : factor));
    });
    if (!factors.isEmpty()) {
      rules.add(new Rule(key, factors));
    }
  }

  private @Nullable Double factorOf(LocalDate date) {
    for (Rule rule : rules) {
      Double factor = rule.factors().get(rule.key().apply(date));
      if (factor != null) {
        return factor;
      }
    }
    return null;
  }

  /** Returns the factor of a time, which is 1 on a usual day. */
  public double factorAt(long time) {
    return rules.isEmpty()
        ? 1
        : Objects.requireNonNullElse(factorOf(DayDeviations.dateOf(step, time)), 1.0);
  }

  /** The series as if all its days were usual ones. */
  public Series removedFrom(Series series) {
    float[] usual = series.values().clone();
    for (int i = 0; i < usual.length; i++) {
      double factor = factorAt(series.first() + i);
      usual[i] = factor < MIN_DIVISOR ? Float.NaN : (float) (usual[i] / factor);
    }
    return new Series(series.id(), series.first(), usual, series.inputs());
  }
}
