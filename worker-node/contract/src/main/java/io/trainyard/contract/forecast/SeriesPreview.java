package io.trainyard.contract.forecast;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.dataset.ReadingOptions;
import io.trainyard.contract.error.CodedReason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The series that the rows of an upload became.
 *
 * @param sentence in English, such as "The sum of sales for each day; Sundays are closed."
 * @param clauses its parts, for other languages; the codes are those of the texts {@code reading.*}
 * @param chosen given or derived. The step is null if no option has it, such as minutes; {@code
 *     keepPartial} is false if a period was left out
 * @param samples the latest values of the first series
 * @param regions of the country of the holidays: their English names by their codes. Null without
 *     holidays
 */
public record SeriesPreview(
    String sentence,
    List<CodedReason> clauses,
    ReadingOptions chosen,
    List<Sample> samples,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Map<String, String> regions) {

  public SeriesPreview {
    clauses = List.copyOf(clauses);
    samples = List.copyOf(samples);
    regions = regions == null ? null : Collections.unmodifiableMap(new TreeMap<>(regions));
  }

  /**
   * One series to draw.
   *
   * @param name the cells of its id columns; the label if there is one series
   * @param values null for a gap, and 0 for a closed time
   */
  public record Sample(String name, List<String> times, List<@Nullable Double> values) {
    public Sample {
      times = List.copyOf(times);
      values = Collections.unmodifiableList(new ArrayList<>(values));
    }
  }
}
