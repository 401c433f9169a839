package io.trainyard.engine.targets;

import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;

/** The mean of a sample with its standard error. */
public record SampleMean(double value, double standardError) {

  public static SampleMean of(DoubleStream stream) {
    double[] values = stream.toArray();
    double mean = Arrays.stream(values).average().orElse(0);
    double sumOfSquares = Arrays.stream(values).map(value -> (value - mean) * (value - mean)).sum();
    return new SampleMean(
        mean,
        Math.sqrt(sumOfSquares / Math.max(1, values.length - 1) / Math.max(1, values.length)));
  }

  public static SampleMean errorOf(List<ScoredPrediction> predictions) {
    return of(predictions.stream().mapToDouble(ScoredPrediction::error));
  }

  /** Returns whether the mean is more than two standard errors above 0. */
  public boolean isSignificantlyPositive() {
    return value > 2 * standardError;
  }

  /** Returns whether the mean is more than two standard errors away from 0. */
  public boolean isSignificantlyNonZero() {
    return Math.abs(value) > 2 * standardError;
  }

  /** Returns the difference between the means of two independent samples. */
  public SampleMean minus(SampleMean other) {
    return new SampleMean(value - other.value, Math.hypot(standardError, other.standardError));
  }
}
