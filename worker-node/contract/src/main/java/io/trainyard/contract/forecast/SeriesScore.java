package io.trainyard.contract.forecast;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.model.PredictedNumber;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How far the backtests of one series were off, for each step and in the unit of the label.
 *
 * @param name as in its {@link ForecastChart}
 * @param baseline the error of repeating the last season
 * @param share the error as a share of the true values, from 0 to 1. Null where that has no
 *     meaning: for a level such as a temperature, with negative values, or if it would be larger
 * @param total of the coming horizon; null for a level, and for a series without a chart
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SeriesScore(
    String name,
    double error,
    double baseline,
    @Nullable Double share,
    @Nullable PredictedNumber total) {

  public SeriesScore {
    Objects.requireNonNull(name);
  }
}
