package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One or more new items: a file, a row or a recording.
 *
 * @param part the position of the file among those of the request, from 0
 * @param item one item of that file, named as in its prediction; null for all of them
 * @param cells a row, by the names of its columns
 * @param values a recording, as in a request for a prediction
 * @param label null to take it from the column of the label
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Addition(
    @Nullable Integer part,
    @Nullable String item,
    @Nullable Map<String, String> cells,
    @Nullable List<List<Double>> values,
    @Nullable String label) {
  /** All items of a file, with the labels that it has. */
  public static Addition ofFile(int part) {
    return new Addition(part, null, null, null, null);
  }
}
