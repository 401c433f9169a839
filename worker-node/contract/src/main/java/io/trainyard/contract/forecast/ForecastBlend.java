package io.trainyard.contract.forecast;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the backtests of a model have shown.
 *
 * @param weights of each member in the mean, by its name; they add up to 1
 * @param margins for each step ahead: nine in ten errors are within so many times the usual error
 *     of their series
 * @param totalShare the margin of a total, as a share of the sum of its steps' margins; null in
 *     what 0.3.0 has stored
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ForecastBlend(
    Map<String, Double> weights, List<Double> margins, @Nullable Double totalShare) {
  public ForecastBlend {
    weights = Collections.unmodifiableMap(new TreeMap<>(weights));
    margins = List.copyOf(margins);
    if (!Stream.of(weights.values().stream(), margins.stream(), Stream.ofNullable(totalShare))
        .flatMap(numbers -> numbers)
        .allMatch(number -> number >= 0 && Double.isFinite(number))) {
      throw new IllegalArgumentException("the weights or margins of the forecast are impossible");
    }
  }
}
