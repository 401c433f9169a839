package io.trainyard.engine.extension.forecast.classical;

import io.trainyard.data.extension.forecast.Series;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Estimates the effects of the covariates that are known in advance. It regresses differences on
 * differences, so that a shared trend or season is not mistaken for an effect. The effects are
 * multiplicative if all values are positive.
 */
final class ExogenousRegression {
  /** An effect with a smaller squared t-value is dropped, and one with a larger value is shrunk. */
  private static final double MIN_SQUARED_T = 3;

  private static final int COORDINATE_DESCENT_SWEEPS = 20;
  private static final int MIN_OBSERVATIONS = 8;

  @SuppressWarnings("ArrayRecordComponent") // Fits are never compared.
  private record Fit(double[] weights, double variance) {}

  private ExogenousRegression() {}

  /**
   * Removes the effects, forecasts the rest with the given method, and applies the effects of the
   * horizon.
   */
  static double[] around(
      Series past, double[] values, int season, int horizon, UnaryOperator<double[]> method) {
    int n = values.length;
    List<double[]> terms = new ArrayList<>();
    past.inputs().stream()
        .filter(input -> input.length > n)
        .forEach(input -> terms.addAll(terms(input, n, horizon)));
    if (terms.isEmpty() || n <= MIN_OBSERVATIONS) {
      return method.apply(values);
    }
    boolean multiplicative = Arrays.stream(values).allMatch(value -> value > 0);
    double[] target = new double[n];
    // This uses the unfilled values, because a filled gap did not follow the covariates.
    Arrays.setAll(
        target, i -> multiplicative ? StrictMath.log(past.values()[i]) : past.values()[i]);
    double[] weights =
        Stream.of(List.of(1), List.of(season), List.of(1, season))
            .map(lags -> fit(target, terms, lags))
            .min(Comparator.comparingDouble(Fit::variance))
            .orElseThrow()
            .weights();
    double[] effects = new double[n + horizon];
    for (int k = 0; k < weights.length; k++) {
      add(effects, weights[k], terms.get(k));
    }
    float[] residuals = new float[n];
    for (int i = 0; i < n; i++) {
      residuals[i] =
          (float)
              (multiplicative ? StrictMath.exp(target[i] - effects[i]) : target[i] - effects[i]);
    }
    double[] forecast = method.apply(new Series(past.id(), 0, residuals, List.of()).filled(season));
    Arrays.setAll(
        forecast,
        i ->
            multiplicative
                ? forecast[i] * StrictMath.exp(effects[n + i])
                : forecast[i] + effects[n + i]);
    return forecast;
  }

  /**
   * Returns the regressors of a covariate: its value, clipped to its past range, and its square for
   * effects such as that of both heat and cold. The square is made orthogonal to the value, so that
   * it needs evidence of its own.
   */
  private static List<double[]> terms(float[] input, int known, int horizon) {
    double[] linear = new double[known + horizon];
    Arrays.setAll(linear, i -> i < input.length ? input[i] : Double.NaN);
    DoubleSummaryStatistics seen =
        Arrays.stream(linear, 0, known).filter(Double::isFinite).summaryStatistics();
    double range = seen.getMax() - seen.getMin();
    if (range <= 0) {
      return List.of();
    }
    for (int i = 0; i < linear.length; i++) {
      double clipped = Math.max(seen.getMin(), Math.min(seen.getMax(), linear[i]));
      linear[i] = Double.isNaN(clipped) ? 0 : (clipped - seen.getAverage()) / range;
    }
    if (Arrays.stream(linear, 0, known).distinct().count() < MIN_OBSERVATIONS) {
      return List.of(linear);
    }
    double[] square = Arrays.stream(linear).map(x -> x * x).toArray();
    double[] pastLinear = Arrays.copyOf(linear, known);
    add(square, -Seasonality.dot(pastLinear, square) / Seasonality.dot(pastLinear, linear), linear);
    return List.of(linear, square);
  }

  private static Fit fit(double[] target, List<double[]> terms, List<Integer> lags) {
    double[] residuals = differences(target, lags, target);
    long count = Arrays.stream(residuals).filter(Double::isFinite).count();
    double[] weights = new double[terms.size()];
    if (count < MIN_OBSERVATIONS) {
      return new Fit(weights, Double.POSITIVE_INFINITY);
    }
    List<double[]> differencedTerms =
        terms.stream().map(term -> differences(term, lags, target)).toList();
    for (int sweep = 0; sweep < COORDINATE_DESCENT_SWEEPS; sweep++) {
      for (int k = 0; k < weights.length; k++) {
        double[] differencedTerm = differencedTerms.get(k);
        double sumOfSquares = Seasonality.dot(differencedTerm, differencedTerm);
        double leastSquares =
            weights[k] + Seasonality.dot(differencedTerm, residuals) / sumOfSquares;
        double shrinkage =
            1
                - MIN_SQUARED_T
                    * Seasonality.dot(residuals, residuals)
                    / count
                    / (leastSquares * leastSquares * sumOfSquares);
        double weight = shrinkage > 0 ? shrinkage * leastSquares : 0;
        add(residuals, weights[k] - weight, differencedTerm);
        weights[k] = weight;
      }
    }
    return new Fit(weights, Seasonality.dot(residuals, residuals) / count);
  }

  /**
   * Differences the values at each lag in turn. The result is NaN where it touches a gap of the
   * target.
   */
  private static double[] differences(double[] values, List<Integer> lags, double[] target) {
    double[] differences = new double[target.length];
    Arrays.setAll(differences, i -> Double.isNaN(target[i]) ? Double.NaN : values[i]);
    for (int lag : lags) {
      for (int i = differences.length - 1; i >= 0; i--) {
        differences[i] -= i < lag ? Double.NaN : differences[i - lag];
      }
    }
    return differences;
  }

  private static void add(double[] sums, double weight, double[] term) {
    Arrays.setAll(sums, i -> sums[i] + weight * term[i]);
  }
}
