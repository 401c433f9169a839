package io.trainyard.contract.forecast;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.dataset.ReadingOptions;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How the rows of a table became series. Newer rows are read in the same way.
 *
 * @param asked the options of the user
 * @param gathered whether it is usual that a step has several rows
 * @param closed the steps of the week that have a row in no series, as remainders of their indices,
 *     rising. Null if no time counts as closed, as for a temperature
 * @param parts null if the times of the rows are no finer than the step
 * @param unfinished the time of the last period, if that was left out
 * @param lastRows null unless the rows are gathered, and in what 0.4.0 has stored
 * @param calendarEdition of the holidays, so that a corrected calendar changes no stored model.
 *     Null without holidays, and in what 0.4.0 has stored
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SeriesReading(
    ReadingOptions asked,
    ReadingOptions.Combine combine,
    ReadingOptions.Missing missing,
    boolean gathered,
    @Nullable List<Integer> closed,
    @Nullable Parts parts,
    @Nullable String unfinished,
    @Nullable LastRows lastRows,
    @Nullable Integer calendarEdition) {

  public SeriesReading {
    Objects.requireNonNull(asked);
    Objects.requireNonNull(combine);
    Objects.requireNonNull(missing);
    closed = closed == null ? null : List.copyOf(closed);
  }

  /**
   * The parts of a period, such as the days of a month, which tell whether it is over.
   *
   * @param empty how often a part has no row, by the remainder of its index
   */
  public record Parts(TimeStep step, List<Float> empty) {}

  public SeriesReading withUnfinished(@Nullable String time) {
    return new SeriesReading(
        asked, combine, missing, gathered, closed, parts, time, lastRows, calendarEdition);
  }
}
