package io.trainyard.contract.score;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How far the predicted numbers of a split are from the true ones, in the unit of the label.
 *
 * @param error mean absolute error
 * @param rmse root of the mean squared error
 * @param r2 fraction of the variance that the model explains; null if all true values are equal
 * @param baselineError mean absolute error of always guessing the median of the training split
 * @param points at most {@value #MAX_POINTS} items; empty in lists of runs
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record NumberErrors(
    long items,
    double error,
    double rmse,
    @Nullable Double r2,
    double baselineError,
    List<Point> points) {
  public static final int MAX_POINTS = 200;

  public NumberErrors {
    points = List.copyOf(points);
  }

  /** The true and the predicted number of an item. */
  public record Point(double actual, double predicted) {}

  /** For independent items; null without items, and if the errors are no finite amounts. */
  public @Nullable Estimate estimate() {
    boolean usable =
        items > 0
            && error >= 0
            && baselineError >= 0
            && Double.isFinite(rmse * rmse + error * error + baselineError);
    return usable ? Estimate.ofErrors(this, (double) items) : null;
  }

  public NumberErrors withoutPoints() {
    return new NumberErrors(items, error, rmse, r2, baselineError, List.of());
  }
}
