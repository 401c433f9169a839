package io.trainyard.data.extension.forecast;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.ReadingOptions;
import io.trainyard.contract.dataset.ReadingOptions.Every;
import io.trainyard.contract.dataset.ReadingOptions.Missing;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.forecast.LastRows;
import io.trainyard.contract.forecast.SeriesPreview;
import io.trainyard.contract.forecast.SeriesReading;
import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.contract.internal.text.ReadingSentence;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.data.extension.forecast.holiday.Holidays;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the preview of the series that were read from an upload. */
final class SeriesPreviews {
  private static final int SHOWN_SERIES = 3;
  private static final int SHOWN_STEPS = 120;
  private static final int SEARCHED_SERIES = 100;

  private SeriesPreviews() {}

  /** Returns null if it is not recorded how the table was read. */
  static @Nullable SeriesPreview of(ForecastPreparation model) {
    SeriesReading reading = model.source().reading();
    if (reading == null) {
      return null;
    }
    List<CodedReason> clauses = clauses(model, reading);
    return new SeriesPreview(
        ReadingSentence.of(clauses, Sentences.PLAIN),
        clauses,
        new ReadingOptions(
            Stream.of(Every.values())
                .filter(every -> every.name().equalsIgnoreCase(model.step().word()))
                .findAny()
                .orElse(null),
            reading.combine(),
            reading.missing(),
            reading.asked().holidays(),
            reading.unfinished() == null ? reading.asked().keepPartial() : Boolean.FALSE,
            reading.asked().keepFarTimes()),
        model.history().stream()
            .limit(SHOWN_SERIES)
            .map(series -> sample(Series.of(series), model))
            .toList(),
        Holidays.of(model.source()).map(Holidays::regions).orElse(null));
  }

  private static List<CodedReason> clauses(ForecastPreparation model, SeriesReading reading) {
    String how = reading.gathered() ? reading.combine().name() : "VALUE";
    List<CodedReason> all = new ArrayList<>();
    all.add(new CodedReason(how, List.of(model.source().label(), model.step().word())));
    LastRows last = reading.lastRows();
    if (how.equals("LAST") && last != null && last.newestFirst()) {
      all.add(new CodedReason("NEWEST_FIRST", List.of()));
    }
    if (reading.closed() != null && !reading.closed().isEmpty()) {
      addClosed(all, model.step(), Set.copyOf(reading.closed()));
    }
    if (reading.closed() != null
        && model.history().stream()
            .limit(SEARCHED_SERIES)
            .anyMatch(series ->
                !reading
                    .closed()
                    .containsAll(ClosedTimes.find(List.of(Series.of(series)), model.step())))) {
      all.add(new CodedReason("SOME_CLOSED", List.of()));
    }
    if (reading.missing() == Missing.ZERO && !reading.gathered()) {
      all.add(new CodedReason("ZEROS", List.of()));
    }
    Optional.ofNullable(reading.unfinished())
        .ifPresent(time -> all.add(new CodedReason("UNFINISHED", List.of(time))));
    Holidays.of(model.source()).ifPresent(days -> all.addAll(days.clauses()));
    return all;
  }

  private static void addClosed(List<CodedReason> all, TimeStep step, Set<Integer> closed) {
    Set<Object> days = new TreeSet<>(List.of(1, 2, 3, 4, 5, 6, 7));
    TreeSet<LocalTime> open = new TreeSet<>();
    IntStream.range(0, ClosedTimes.week(step))
        .filter(at -> !closed.contains(at))
        .mapToObj(at -> step.timeAt(at).orElseThrow())
        .forEach(time -> {
          days.remove(time.getDayOfWeek().getValue());
          open.add(time.toLocalTime());
        });
    if (!days.isEmpty()) {
      all.add(new CodedReason("CLOSED_DAYS", List.copyOf(days)));
    }
    if (7 * open.size() < ClosedTimes.week(step)) {
      // The longest pause need not be the night, as in a bar.
      UnaryOperator<LocalTime> next =
          time -> Objects.requireNonNullElse(open.higher(time), open.first());
      LocalTime last =
          Collections.max(
              open,
              Comparator.comparing(time -> next.apply(time).minusSeconds(time.toSecondOfDay())));
      all.add(new CodedReason("OPEN_HOURS", List.of(next.apply(last).toString(), last.toString())));
    }
  }

  private static SeriesPreview.Sample sample(Series series, ForecastPreparation model) {
    LongPredicate closed = ClosedTimes.of(series, model);
    List<String> times = new ArrayList<>();
    List<@Nullable Double> values = new ArrayList<>();
    for (long time = Math.max(series.first(), series.end() - SHOWN_STEPS);
        time < series.end();
        time++) {
      float value =
          closed.test(time) && Float.isNaN(series.valueAt(time)) ? 0 : series.valueAt(time);
      times.add(model.step().text(time));
      values.add(Float.isNaN(value) ? null : Double.valueOf(Float.toString(value)));
    }
    String name = series.id().isEmpty() ? model.source().label() : String.join(" ", series.id());
    return new SeriesPreview.Sample(name, times, values);
  }
}
