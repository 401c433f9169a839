package io.trainyard.client.compare;

import io.trainyard.contract.score.ScoreMetric;
import java.util.Arrays;
import java.util.Collection;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A summary of a metric's finite values over a run.
 *
 * @param best the best value, such as the lowest loss
 */
public record Curve(double best, double last, double min, double max) {

  /** Summarises values of any metric; null without finite values. */
  public static @Nullable Curve of(ScoreMetric metric, Collection<Double> values) {
    double[] finite = values.stream().filter(Double::isFinite).mapToDouble(v -> v).toArray();
    Optional<Double> best = Arrays.stream(finite).boxed().min(metric.bestFirst());
    if (best.isEmpty()) {
      return null;
    }
    double min = Arrays.stream(finite).min().orElseThrow();
    double max = Arrays.stream(finite).max().orElseThrow();
    return new Curve(best.get(), finite[finite.length - 1], min, max);
  }
}
