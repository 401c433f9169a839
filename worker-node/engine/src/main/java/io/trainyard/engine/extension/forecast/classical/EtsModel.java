package io.trainyard.engine.extension.forecast.classical;

import java.util.Arrays;

/**
 * One ETS (error, trend, season) model of exponential smoothing, with an optional damped trend,
 * after Hyndman, Koehler, Snyder and Grose (2002).
 */
final class EtsModel {
  /** The initial level is estimated from at least this many values. */
  private static final int INITIAL_VALUES = 10;

  private static final double MIN_DAMPING = 0.9;

  /**
   * This limits beta as a fraction of alpha, because a trend that follows the last few values
   * overshoots far ahead.
   */
  private static final double MAX_BETA = 0.3;

  /**
   * A fitted model with its forecast.
   *
   * @param aicc Akaike's information criterion, corrected for small samples; lower is better
   * @param alpha the smoothing parameter of the level
   */
  @SuppressWarnings("ArrayRecordComponent") // Fits are never compared.
  record Fit(double[] forecast, double aicc, double alpha) {}

  private final double[] values;
  private final double[] initialSeason;
  private final boolean multiplicativeSeason;
  private final boolean trended;
  private final boolean multiplicativeErrors;
  private final double initialLevel;
  private final double initialTrend;
  private final double levelStep;

  /** Multiplicative errors need positive values. */
  EtsModel(double[] values, Seasonality season, boolean trended, boolean multiplicativeErrors) {
    this.values = values;
    this.initialSeason = season.effects();
    this.multiplicativeSeason = season.multiplicative();
    this.trended = trended;
    this.multiplicativeErrors = multiplicativeErrors;
    int count = Math.min(values.length, Math.max(INITIAL_VALUES, season.length()));
    double[] start = season.removedFrom(Arrays.copyOf(values, count));
    double mean = Arrays.stream(start).average().orElseThrow();
    initialTrend = trended ? slope(values) : 0;
    initialLevel = mean - initialTrend * (count + 1) / 2;
    levelStep = Arrays.stream(start).map(value -> Math.abs(value - mean)).sum() / count / 2;
  }

  /** Returns the slope of the least-squares line. */
  static double slope(double[] values) {
    double n = values.length;
    double sum = 0;
    for (int i = 0; i < values.length; i++) {
      sum += (i - (n - 1) / 2) * values[i];
    }
    return 12 * sum / (n * (n * n - 1));
  }

  Fit fit(int horizon) {
    boolean seasonal = initialSeason.length > 1;
    double[] start = new double[2 + (trended ? 2 : 0) + (seasonal ? 1 : 0)];
    Arrays.fill(start, 2, start.length, -2);
    start[0] = -1;
    if (trended) {
      start[3] = 1;
    }
    NelderMead.Point best =
        NelderMead.minimum(parameters -> filter(parameters, new double[0]), start);
    double[] forecast = new double[horizon];
    filter(best.at(), forecast);
    // The initial trend, the initial season and the variance also count as estimated parameters.
    double parameterCount = start.length + (trended ? 1 : 0) + initialSeason.length;
    double degreesOfFreedom = values.length - parameterCount - 1;
    double penalty =
        degreesOfFreedom > 0
            ? 2 * parameterCount * values.length / degreesOfFreedom
            : Double.POSITIVE_INFINITY;
    return new Fit(forecast, best.cost() + penalty, sigmoid(best.at()[0]));
  }

  /**
   * Runs the smoothing recursion over the values, fills in the forecast, and returns -2 times the
   * log-likelihood.
   *
   * @param parameters the unconstrained alpha and initial level, then beta and the damping if there
   *     is a trend, and last gamma if there is a season
   */
  private double filter(double[] parameters, double[] forecast) {
    double alpha = sigmoid(parameters[0]);
    double beta = trended ? MAX_BETA * alpha * sigmoid(parameters[2]) : 0;
    double damping = trended ? MIN_DAMPING + (1 - MIN_DAMPING) * sigmoid(parameters[3]) : 0;
    double gamma =
        initialSeason.length > 1 ? (1 - alpha) * sigmoid(parameters[parameters.length - 1]) : 0;
    double level = initialLevel + parameters[1] * levelStep;
    double trend = initialTrend;
    double[] effects = initialSeason.clone();
    double sumOfSquares = 0;
    // A logarithm for each value would take most of the time, so this keeps a product with a
    // separate exponent.
    double product = 1;
    long exponent = 0;
    int phase = 0;
    for (double value : values) {
      trend *= damping;
      level += trend;
      double expected = multiplicativeSeason ? level * effects[phase] : level + effects[phase];
      double error = value - expected;
      double levelError = multiplicativeSeason ? error / effects[phase] : error;
      effects[phase] += gamma * (multiplicativeSeason ? error / level : error);
      level += alpha * levelError;
      trend += beta * levelError;
      if (multiplicativeErrors) {
        if (expected <= 0) {
          return Double.POSITIVE_INFINITY;
        }
        error /= expected;
        product *= expected;
        if (product > 1e200 || product < 1e-200) {
          exponent += Math.getExponent(product);
          product = Math.scalb(product, -Math.getExponent(product));
        }
      }
      sumOfSquares += error * error;
      phase = phase + 1 == effects.length ? 0 : phase + 1;
    }
    for (int i = 0; i < forecast.length; i++) {
      trend *= damping;
      level += trend;
      double effect = effects[(phase + i) % effects.length];
      forecast[i] = multiplicativeSeason ? level * effect : level + effect;
    }
    return values.length * StrictMath.log(Math.max(sumOfSquares, Double.MIN_NORMAL))
        + 2 * (StrictMath.log(product) + exponent * StrictMath.log(2));
  }

  private static double sigmoid(double unbounded) {
    return 1 / (1 + StrictMath.exp(-unbounded));
  }
}
