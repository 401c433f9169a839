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
 * @param unfinished the time of the last period, if that was left out
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SeriesReading(
    ReadingOptions asked,
    ReadingOptions.Combine combine,
    ReadingOptions.Missing missing,
    boolean gathered,
    @Nullable List<Integer> closed,
    @Nullable String unfinished) {

  public SeriesReading {
    Objects.requireNonNull(asked);
    Objects.requireNonNull(combine);
    Objects.requireNonNull(missing);
    closed = closed == null ? null : List.copyOf(closed);
  }
}
