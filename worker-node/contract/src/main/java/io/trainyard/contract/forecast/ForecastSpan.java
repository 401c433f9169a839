package io.trainyard.contract.forecast;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What the estimate of a forecast is about.
 *
 * @param steps the horizon
 * @param unit the {@link TimeStep#word} of a step
 * @param repeated the word for the season that the baseline repeats, or {@value #LAST_VALUE}
 * @param backtests from how many times in the past the model has forecast
 * @param details null in what 0.3.0 has stored
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ForecastSpan(
    int steps, String unit, String repeated, int backtests, @Nullable Details details) {
  public static final String LAST_VALUE = "value";

  public ForecastSpan {
    Objects.requireNonNull(unit);
    Objects.requireNonNull(repeated);
  }

  /**
   * What else the backtests have shown.
   *
   * @param series how many they have judged
   * @param share see {@link SeriesScore#share}
   * @param clearlyBetter whether the forecast beat the baseline, at the same times, by more than
   *     chance explains
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Details(int series, @Nullable Double share, boolean clearlyBetter) {}
}
