package io.trainyard.contract.forecast;

import io.trainyard.contract.model.PredictedNumber;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One series to draw: its latest values, its forecast, and backtests beside what happened.
 *
 * @param name the cells of its id columns; the label if there is one series
 * @param times of the values, and then of the forecast
 * @param values null for a gap
 * @param backtests the oldest first; they do not overlap
 */
public record ForecastChart(
    String name,
    List<String> times,
    List<@Nullable Double> values,
    Part forecast,
    List<Part> backtests) {

  /** An assessment has the series with the largest values. */
  public static final int MAX_SERIES = 30;

  public ForecastChart {
    Objects.requireNonNull(name);
    times = List.copyOf(times);
    values = Collections.unmodifiableList(new ArrayList<>(values));
    backtests = List.copyOf(backtests);
    int known = times.size();
    if (values.size() > known
        || Stream.concat(Stream.of(forecast), backtests.stream())
            .anyMatch(part -> part.from() < 0 || part.from() > known - part.steps().size())) {
      throw new IllegalArgumentException("a forecast lies outside its times");
    }
  }

  /** The forecast from one time on, which is at this position among the times. */
  public record Part(int from, List<PredictedNumber> steps) {
    public Part {
      steps = List.copyOf(steps);
    }
  }
}
