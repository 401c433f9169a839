package io.trainyard.contract.forecast;

import java.util.List;
import java.util.Objects;

/**
 * The latest values of one series. Numbers are 32-bit floats in base64, with NaN for a gap.
 *
 * @param id the cells of the id columns
 * @param first the {@link TimeStep index} of the first value
 * @param inputs one for each input of the source; those known in advance go beyond the values
 */
public record SeriesHistory(List<String> id, long first, String values, List<String> inputs) {
  public SeriesHistory {
    id = List.copyOf(id);
    Objects.requireNonNull(values);
    inputs = List.copyOf(inputs);
  }
}
