package io.trainyard.engine.extension.forecast.classical;

import java.util.Arrays;
import java.util.function.UnaryOperator;

/**
 * The seasonal component of a series: what each step of a season adds, or the factor that it
 * applies.
 */
final class Seasonality {
  /** Dividing by a smaller factor would amplify the noise too much. */
  private static final double MIN_FACTOR = 0.05;

  /** The radii of the smoothing windows that {@link #regularized} tries. */
  private static final int[] WINDOW_RADII = {0, 1, 3, 7, 15, 30};

  private final double[] effects;
  private final boolean multiplicative;

  private Seasonality(double[] effects, boolean multiplicative) {
    double mean = Arrays.stream(effects).average().orElseThrow();
    this.multiplicative = multiplicative;
    this.effects = Arrays.stream(effects).map(effect -> effect - mean).toArray();
  }

  static Seasonality none() {
    return new Seasonality(new double[1], false);
  }

  /**
   * Runs a classical decomposition, which averages the deviations from a moving average. It needs
   * two seasons of values.
   *
   * @param multiplicative is granted only if the values allow it
   */
  static Seasonality of(double[] values, int length, boolean multiplicative) {
    boolean relative = multiplicative && Arrays.stream(values).allMatch(value -> value > 0);
    Sums sums = new Sums(deviations(values, length, relative), length);
    Seasonality season = new Seasonality(sums.means(0), relative);
    return season.usable() ? season : of(values, length, false);
  }

  /**
   * Estimates a long season, of which the series has only a few. Leave-one-season-out validation
   * chooses how much it is smoothed and shrunk, so pure noise gives almost no effects.
   */
  static Seasonality regularized(double[] values, int length, boolean multiplicative) {
    boolean relative = multiplicative && Arrays.stream(values).allMatch(value -> value > 0);
    double[] deviations = deviations(values, length, relative);
    Sums sums = new Sums(deviations, length);
    double[] effects = new double[length];
    double bestExplained = 0;
    for (int radius : WINDOW_RADII) {
      boolean blursTheSeason = 8 * radius > length;
      if (blursTheSeason) {
        break;
      }
      double[] fromOthers = sums.fromOtherSeasons(radius);
      double product = dot(fromOthers, deviations);
      double sumOfSquares = dot(fromOthers, fromOthers);
      double shrinkage = product > 0 ? Math.min(1, product / sumOfSquares) : 0;
      double explained = shrinkage * (2 * product - shrinkage * sumOfSquares);
      if (explained > bestExplained) {
        bestExplained = explained;
        effects = Arrays.stream(sums.means(radius)).map(mean -> shrinkage * mean).toArray();
      }
    }
    Seasonality season = new Seasonality(effects, relative);
    return season.usable() ? season : regularized(values, length, false);
  }

  int length() {
    return effects.length;
  }

  boolean multiplicative() {
    return multiplicative;
  }

  /** Returns the factor or the summand of each step, starting at the first value of the series. */
  double[] effects() {
    return Arrays.stream(effects).map(effect -> multiplicative ? 1 + effect : effect).toArray();
  }

  double[] removedFrom(double[] values) {
    double[] adjusted = new double[values.length];
    Arrays.setAll(adjusted, i -> multiplicative ? values[i] / (1 + at(i)) : values[i] - at(i));
    return adjusted;
  }

  /**
   * Removes this season, forecasts the rest with the given method, and applies the season again.
   */
  double[] around(double[] values, UnaryOperator<double[]> method) {
    double[] forecast = method.apply(removedFrom(values));
    int n = values.length;
    Arrays.setAll(
        forecast, i -> multiplicative ? forecast[i] * (1 + at(n + i)) : forecast[i] + at(n + i));
    return forecast;
  }

  private double at(int position) {
    return effects[position % effects.length];
  }

  private boolean usable() {
    return !multiplicative || Arrays.stream(effects).allMatch(effect -> 1 + effect >= MIN_FACTOR);
  }

  /**
   * Returns the deviations from the centred moving average over one season. They are NaN at both
   * ends.
   */
  private static double[] deviations(double[] values, int length, boolean relative) {
    double[] deviations = new double[values.length];
    Arrays.fill(deviations, Double.NaN);
    int half = length / 2;
    double sum = Arrays.stream(values, 0, 2 * half).sum();
    for (int i = half; i + half < values.length; i++) {
      sum += values[i + half];
      double ends = length % 2 == 0 ? (values[i - half] + values[i + half]) / 2 : 0;
      double level = (sum - ends) / length;
      deviations[i] = relative ? values[i] / level - 1 : values[i] - level;
      sum -= values[i - half];
    }
    return deviations;
  }

  /**
   * Returns the dot product over the length of the first array, and skips products that are not
   * finite.
   */
  static double dot(double[] first, double[] second) {
    double sum = 0;
    for (int i = 0; i < first.length; i++) {
      double product = first[i] * second[i];
      sum += Double.isFinite(product) ? product : 0;
    }
    return sum;
  }

  /** The sums of the deviations for each step of the season. */
  private static final class Sums {
    private final double[] deviations;
    private final double[] sums;
    private final int[] counts;

    Sums(double[] deviations, int length) {
      this.deviations = deviations;
      sums = new double[length];
      counts = new int[length];
      for (int i = 0; i < deviations.length; i++) {
        if (Double.isFinite(deviations[i])) {
          sums[i % length] += deviations[i];
          counts[i % length]++;
        }
      }
    }

    double[] means(int radius) {
      double[] stepMeans = new double[sums.length];
      Arrays.setAll(stepMeans, step -> sums[step] / Math.max(1, counts[step]));
      return smoothed(stepMeans, radius, true);
    }

    /**
     * Returns for each deviation the mean of those at the same step in other seasons, or NaN if
     * there are none.
     */
    double[] fromOtherSeasons(int radius) {
      double[] others = new double[deviations.length];
      Arrays.setAll(
          others, i -> (sums[i % sums.length] - deviations[i]) / (counts[i % sums.length] - 1));
      return smoothed(others, radius, false);
    }

    private static double[] smoothed(double[] values, int radius, boolean circular) {
      double[] smoothed = new double[values.length];
      for (int i = 0; i < values.length; i++) {
        double sum = 0;
        double weights = 0;
        for (int distance = -radius; distance <= radius; distance++) {
          int at = circular ? Math.floorMod(i + distance, values.length) : i + distance;
          if (at >= 0 && at < values.length && Double.isFinite(values[at])) {
            int weight = radius + 1 - Math.abs(distance);
            sum += weight * values[at];
            weights += weight;
          }
        }
        smoothed[i] = Double.isFinite(values[i]) ? sum / weights : Double.NaN;
      }
      return smoothed;
    }
  }
}
