package io.trainyard.engine.targets;

import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;

/** The mean of some values, with its standard error. */
public record SampleMean(double value, double standardError) {

  public static SampleMean of(DoubleStream stream) {
    double[] values = stream.toArray();
    double mean = Arrays.stream(values).average().orElse(0);
    double sumOfSquares = Arrays.stream(values).map(value -> (value - mean) * (value - mean)).sum();
    return new SampleMean(
        mean, Math.sqrt(sumOfSquares / Math.max(1, values.length - 1) / Math.max(1, values.length)));
  }

  public static SampleMean errorOf(List<ScoredPrediction> predictions) {
    return of(predictions.stream().mapToDouble(ScoredPrediction::error));
  }

  /** Whether chance alone would hardly put the mean so far above 0. */
  public boolean isSignificantlyPositive() {
    return value > 2 * standardError;
  }

  /** The same for both directions. */
  public boolean isSignificantlyNonZero() {
    return Math.abs(value) > 2 * standardError;
  }

  /** For means of different items. */
  public SampleMean minus(SampleMean other) {
    return new SampleMean(value - other.value, Math.hypot(standardError, other.standardError));
  }
}
