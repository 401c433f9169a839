package io.trainyard.contract.forecast;

import java.util.Objects;

/**
 * What the estimate of a forecast is about.
 *
 * @param steps the horizon
 * @param unit the {@link TimeStep#word} of a step
 * @param repeated the word for the season that the baseline repeats, or {@value #LAST_VALUE}
 * @param backtests from how many times in the past the model has forecast
 */
public record ForecastSpan(int steps, String unit, String repeated, int backtests) {
  public static final String LAST_VALUE = "value";

  public ForecastSpan {
    Objects.requireNonNull(unit);
    Objects.requireNonNull(repeated);
  }
}
