package io.trainyard.contract.internal.series;

import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.telemetry.RunSeries;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Turns the metrics of a training into named curves, as a script has them. Not thread-safe. */
public final class TrainingSeries {
  private final Map<String, ThinnedCurve> curves = new LinkedHashMap<>();
  private long sequence;

  /** The step of each value is the metric's iteration. */
  public void add(Metric metric) {
    sequence = metric.sequence();
    values(metric)
        .forEach((name, value) ->
            curves.computeIfAbsent(name, any -> new ThinnedCurve()).add(metric.iteration(), value));
  }

  /** The values of a metric by the names of their curves. */
  public static Map<String, Double> values(Metric metric) {
    Map<String, Double> values = new LinkedHashMap<>();
    if (metric instanceof Metric.Iteration point) {
      put(values, RunSeries.LOSS, point.loss());
      put(values, "accuracy", point.accuracy());
      put(values, "learningRate", point.learningRate());
      put(values, RunSeries.SPEED, point.imagesPerSecond());
    } else if (metric instanceof Metric.Epoch epoch) {
      put(values, RunSeries.VALIDATION_LOSS, epoch.validationLoss());
      put(values, RunSeries.VALIDATION_ACCURACY, epoch.validationAccuracy());
      put(values, RunSeries.VALIDATION_ERROR, epoch.validationError());
    }
    return values;
  }

  private static void put(Map<String, Double> values, String name, @Nullable Double value) {
    if (value != null) {
      values.put(name, value);
    }
  }

  /** Returns the curves with at most so many values each. */
  public RunSeries series(int max) {
    List<RunSeries.Curve> all = new ArrayList<>();
    curves.forEach((name, curve) -> all.add(curve.curve(name, max)));
    return new RunSeries(
        sequence, all, ifPresent(RunSeries.LOSS), ifPresent(RunSeries.VALIDATION_LOSS));
  }

  private @Nullable String ifPresent(String name) {
    return curves.containsKey(name) ? name : null;
  }
}
