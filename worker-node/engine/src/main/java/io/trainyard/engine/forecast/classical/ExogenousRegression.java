package io.trainyard.engine.forecast.classical;

import io.trainyard.data.forecast.Series;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What the inputs that are known in advance do to a series. It is a regression of changes on
 * changes, so that a shared trend or season is not taken for an effect. On positive values, effects
 * are factors.
 */
final class ExogenousRegression {
  /** An effect whose squared t-value is smaller is dropped, and a larger one is shrunk. */
  private static final double DOUBT = 3;

  private static final int SWEEPS = 20;
  private static final int MIN_CHANGES = 8;

  @SuppressWarnings("ArrayRecordComponent") // Fits are never compared.
  private record Fit(double[] weights, double variance) {}

  private ExogenousRegression() {}

  /** Lets a method forecast the values without the effects, and adds those of the horizon. */
  static double[] around(
      Series past, double[] values, int season, int horizon, UnaryOperator<double[]> method) {
    int n = values.length;
    List<double[]> terms = new ArrayList<>();
    past.inputs().stream()
        .filter(input -> input.length > n)
        .forEach(input -> terms.addAll(terms(input, n, horizon)));
    if (terms.isEmpty() || n <= MIN_CHANGES) {
      return method.apply(values);
    }
    boolean factors = Arrays.stream(values).allMatch(value -> value > 0);
    double[] target = new double[n];
    // What stands in for a gap did not follow the inputs.
    Arrays.setAll(target, i -> factors ? StrictMath.log(past.values()[i]) : past.values()[i]);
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
    float[] rest = new float[n];
    for (int i = 0; i < n; i++) {
      rest[i] = (float) (factors ? StrictMath.exp(target[i] - effects[i]) : target[i] - effects[i]);
    }
    double[] next = method.apply(new Series(past.id(), 0, rest, List.of()).filled(season));
    Arrays.setAll(
        next, i -> factors ? next[i] * StrictMath.exp(effects[n + i]) : next[i] + effects[n + i]);
    return next;
  }

  /**
   * The input, within the range that it had in the past, and its square for effects such as that of
   * heat and cold. The square comes without its linear part, so that it needs evidence of its own.
   */
  private static List<double[]> terms(float[] input, int known, int horizon) {
    double[] line = new double[known + horizon];
    Arrays.setAll(line, i -> i < input.length ? input[i] : Double.NaN);
    DoubleSummaryStatistics seen =
        Arrays.stream(line, 0, known).filter(Double::isFinite).summaryStatistics();
    double range = seen.getMax() - seen.getMin();
    if (range <= 0) {
      return List.of();
    }
    for (int i = 0; i < line.length; i++) {
      double within = Math.max(seen.getMin(), Math.min(seen.getMax(), line[i]));
      line[i] = Double.isNaN(within) ? 0 : (within - seen.getAverage()) / range;
    }
    if (Arrays.stream(line, 0, known).distinct().count() < MIN_CHANGES) {
      return List.of(line);
    }
    double[] square = Arrays.stream(line).map(x -> x * x).toArray();
    double[] pastLine = Arrays.copyOf(line, known);
    add(square, -Seasonality.dot(pastLine, square) / Seasonality.dot(pastLine, line), line);
    return List.of(line, square);
  }

  private static Fit fit(double[] target, List<double[]> terms, List<Integer> lags) {
    double[] rest = changes(target, lags, target);
    long count = Arrays.stream(rest).filter(Double::isFinite).count();
    double[] weights = new double[terms.size()];
    if (count < MIN_CHANGES) {
      return new Fit(weights, Double.POSITIVE_INFINITY);
    }
    List<double[]> moves = terms.stream().map(term -> changes(term, lags, target)).toList();
    for (int sweep = 0; sweep < SWEEPS; sweep++) {
      for (int k = 0; k < weights.length; k++) {
        double[] move = moves.get(k);
        double squares = Seasonality.dot(move, move);
        double free = weights[k] + Seasonality.dot(move, rest) / squares;
        double kept = 1 - DOUBT * Seasonality.dot(rest, rest) / count / (free * free * squares);
        double weight = kept > 0 ? kept * free : 0;
        add(rest, weights[k] - weight, move);
        weights[k] = weight;
      }
    }
    return new Fit(weights, Seasonality.dot(rest, rest) / count);
  }

  /** The differences at each lag in turn; NaN where they touch a gap of the target. */
  private static double[] changes(double[] numbers, List<Integer> lags, double[] target) {
    double[] changes = new double[target.length];
    Arrays.setAll(changes, i -> Double.isNaN(target[i]) ? Double.NaN : numbers[i]);
    for (int lag : lags) {
      for (int i = changes.length - 1; i >= 0; i--) {
        changes[i] -= i < lag ? Double.NaN : changes[i - lag];
      }
    }
    return changes;
  }

  private static void add(double[] sums, double weight, double[] term) {
    Arrays.setAll(sums, i -> sums[i] + weight * term[i]);
  }
}
