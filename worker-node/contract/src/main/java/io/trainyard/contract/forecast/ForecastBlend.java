package io.trainyard.contract.forecast;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What the backtests of a model have shown.
 *
 * @param weights of each member in the mean, by its name; they add up to 1
 * @param margins for each step ahead: nine in ten errors are within so many times the usual error
 *     of their series
 */
public record ForecastBlend(Map<String, Double> weights, List<Double> margins) {
  public ForecastBlend {
    weights = Collections.unmodifiableMap(new TreeMap<>(weights));
    margins = List.copyOf(margins);
    if (!Stream.concat(weights.values().stream(), margins.stream())
        .allMatch(number -> number >= 0 && Double.isFinite(number))) {
      throw new IllegalArgumentException("the weights or margins of the forecast are impossible");
    }
  }
}
