package io.trainyard.engine.forecast.classical;

import java.util.Arrays;

/**
 * One form of exponential smoothing with a level, perhaps a damped trend, and a season, after
 * Hyndman, Koehler, Snyder and Grose (2002).
 */
final class EtsModel {
  /** So many values give the first level. */
  private static final int START = 10;

  private static final double MIN_DAMPING = 0.9;

  /** As a share of alpha. A trend that follows the last few values overshoots far ahead. */
  private static final double MAX_BETA = 0.3;

  /**
   * @param criterion Akaike's, corrected for few values; lower is better
   * @param alpha the share of an error that moves the level
   */
  @SuppressWarnings("ArrayRecordComponent") // Fits are never compared.
  record Fit(double[] forecast, double aicc, double alpha) {}

  private final double[] values;
  private final double[] firstEffects;
  private final boolean factors;
  private final boolean trended;
  private final boolean relativeErrors;
  private final double firstLevel;
  private final double firstTrend;
  private final double levelStep;

  /** Relative errors need positive values. */
  EtsModel(double[] values, Seasonality season, boolean trended, boolean relativeErrors) {
    this.values = values;
    this.firstEffects = season.effects();
    this.factors = season.multiplicative();
    this.trended = trended;
    this.relativeErrors = relativeErrors;
    int count = Math.min(values.length, Math.max(START, season.length()));
    double[] start = season.removedFrom(Arrays.copyOf(values, count));
    double mean = Arrays.stream(start).average().orElseThrow();
    firstTrend = trended ? slope(values) : 0;
    firstLevel = mean - firstTrend * (count + 1) / 2;
    levelStep = Arrays.stream(start).map(value -> Math.abs(value - mean)).sum() / count / 2;
  }

  /** Of the straight line that fits best. */
  static double slope(double[] values) {
    double n = values.length;
    double sum = 0;
    for (int i = 0; i < values.length; i++) {
      sum += (i - (n - 1) / 2) * values[i];
    }
    return 12 * sum / (n * (n * n - 1));
  }

  Fit fit(int horizon) {
    boolean seasonal = firstEffects.length > 1;
    double[] start = new double[2 + (trended ? 2 : 0) + (seasonal ? 1 : 0)];
    Arrays.fill(start, 2, start.length, -2);
    start[0] = -1;
    if (trended) {
      start[3] = 1;
    }
    NelderMead.Point best = NelderMead.minimum(at -> run(at, new double[0]), start);
    double[] next = new double[horizon];
    run(best.at(), next);
    // The first trend and effects and the variance are estimated, too.
    double numbers = start.length + (trended ? 1 : 0) + firstEffects.length;
    double spare = values.length - numbers - 1;
    double penalty = spare > 0 ? 2 * numbers * values.length / spare : Double.POSITIVE_INFINITY;
    return new Fit(next, best.cost() + penalty, share(best.at()[0]));
  }

  /**
   * Goes through the values, fills in the next ones, and returns -2 times the log-likelihood.
   *
   * @param at unbounded: alpha, the first level, then beta and the damping, and last gamma
   */
  private double run(double[] at, double[] next) {
    double alpha = share(at[0]);
    double beta = trended ? MAX_BETA * alpha * share(at[2]) : 0;
    double damping = trended ? MIN_DAMPING + (1 - MIN_DAMPING) * share(at[3]) : 0;
    double gamma = firstEffects.length > 1 ? (1 - alpha) * share(at[at.length - 1]) : 0;
    double level = firstLevel + at[1] * levelStep;
    double trend = firstTrend;
    double[] effects = firstEffects.clone();
    double squares = 0;
    // A logarithm for each value would take most of the time, so the product is kept in two parts.
    double product = 1;
    long exponent = 0;
    int phase = 0;
    for (double value : values) {
      trend *= damping;
      level += trend;
      double expected = factors ? level * effects[phase] : level + effects[phase];
      double error = value - expected;
      double surprise = factors ? error / effects[phase] : error;
      effects[phase] += gamma * (factors ? error / level : error);
      level += alpha * surprise;
      trend += beta * surprise;
      if (relativeErrors) {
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
      squares += error * error;
      phase = phase + 1 == effects.length ? 0 : phase + 1;
    }
    for (int i = 0; i < next.length; i++) {
      trend *= damping;
      level += trend;
      double effect = effects[(phase + i) % effects.length];
      next[i] = factors ? level * effect : level + effect;
    }
    return values.length * StrictMath.log(Math.max(squares, Double.MIN_NORMAL))
        + 2 * (StrictMath.log(product) + exponent * StrictMath.log(2));
  }

  private static double share(double unbounded) {
    return 1 / (1 + StrictMath.exp(-unbounded));
  }
}
