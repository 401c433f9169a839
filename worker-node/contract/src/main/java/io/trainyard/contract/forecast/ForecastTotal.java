package io.trainyard.contract.forecast;

import io.trainyard.contract.model.PredictedNumber;
import java.util.Objects;

/**
 * The sum of the forecast of one series. Errors partly cancel, so its range is narrower than the
 * sum of the steps' ranges.
 *
 * @param name as in its {@link ForecastChart}
 * @param from the time of the first step
 * @param to that of the last one
 */
public record ForecastTotal(String name, String from, String to, PredictedNumber number) {

  public ForecastTotal {
    Objects.requireNonNull(name);
    Objects.requireNonNull(from);
    Objects.requireNonNull(to);
    Objects.requireNonNull(number);
  }
}
