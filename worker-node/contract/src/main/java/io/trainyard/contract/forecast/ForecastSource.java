package io.trainyard.contract.forecast;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.dataset.NumericColumnFormat;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Which columns of a table make its series.
 *
 * @param timeParts the columns, such as year and month, that are joined into the time column; empty
 *     if the table has that column itself
 * @param timeFormat how the times are written
 * @param idColumns those that tell the series apart; empty for a single series
 * @param sums whether the rows are events such as sales: those of one step are added up, and a step
 *     without any is 0. Otherwise they are averaged, and such a step is a gap
 * @param inputs the numbers that the other columns give
 * @param reading decides instead of {@code sums}; null in what 0.3.0 has stored
 * @param units of the label and the inputs whose cells had one, by the name of the column
 */
public record ForecastSource(
    String timeColumn,
    List<String> timeParts,
    NumericColumnFormat timeFormat,
    List<String> idColumns,
    String label,
    boolean sums,
    List<Input> inputs,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable SeriesReading reading,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> units) {

  public ForecastSource {
    Objects.requireNonNull(timeColumn);
    Objects.requireNonNull(timeFormat);
    Objects.requireNonNull(label);
    timeParts = List.copyOf(timeParts);
    idColumns = List.copyOf(idColumns);
    inputs = List.copyOf(inputs);
    // Older JSON lacks them. Their order is part of the id of a dataset.
    units = units == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(units));
  }

  /** See {@link ReadingOptions#holidays}; null for none. */
  public @Nullable String holidays() {
    return reading == null ? null : reading.asked().holidays();
  }

  /**
   * One number for each step.
   *
   * @param word for a category: the number is 1 where a cell has this word; null for a number
   * @param known whether it is known in advance, such as a price; otherwise only its past counts
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Input(String column, @Nullable String word, boolean known) {}

  /** The columns that are known in advance, or the others. */
  public List<String> inputColumns(boolean known) {
    return inputs.stream()
        .filter(input -> input.known() == known)
        .map(Input::column)
        .distinct()
        .toList();
  }
}
