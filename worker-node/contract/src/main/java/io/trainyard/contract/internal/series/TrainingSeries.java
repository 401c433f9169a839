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
    if (metric instanceof Metric.Iteration point) {
      add(RunSeries.LOSS, point, point.loss());
      add("accuracy", point, point.accuracy());
      add("learningRate", point, point.learningRate());
      add(RunSeries.SPEED, point, point.imagesPerSecond());
    } else if (metric instanceof Metric.Epoch epoch) {
      add(RunSeries.VALIDATION_LOSS, epoch, epoch.validationLoss());
      add(RunSeries.VALIDATION_ACCURACY, epoch, epoch.validationAccuracy());
      add(RunSeries.VALIDATION_ERROR, epoch, epoch.validationError());
    }
  }

  private void add(String name, Metric metric, @Nullable Double value) {
    if (value != null) {
      curves.computeIfAbsent(name, any -> new ThinnedCurve()).add(metric.iteration(), value);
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
