package io.trainyard.engine.architecture;

import io.trainyard.data.item.Batch;
import io.trainyard.engine.targets.Target;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Fits the numerical embedding of a table: several features {@code tanh(weight * x + bias)} for
 * each column. The first feature of a column is its value, scaled by median and interquartile range
 * and clipped smoothly. The others are soft steps between its quantiles, from which a network
 * builds thresholds as trees do. Features that a column does not need are 0.
 */
final class ColumnFeatures {
  /** The first feature saturates at this many interquartile ranges from the median. */
  static final double CLIP = 3;

  /** The steps ignore this fraction of the values at each end. */
  private static final double TAIL = 0.02;

  /** With this sharpness, 90 % of a step's rise lies between its two quantiles. */
  private static final double SHARPNESS = 3;

  /** Steps start with a small scale, so the network starts smooth and uses them where they help. */
  private static final float SCALE_OF_STEP = 0.05f;

  /** A smaller spread counts as none; its reciprocal times a far value could overflow. */
  private static final double MIN_SPREAD = 1e-12;

  private final int featuresPerColumn;
  private final int features;
  private final float[] parameters;

  private ColumnFeatures(int columns, int featuresPerColumn) {
    this.featuresPerColumn = featuresPerColumn;
    this.features = columns * featuresPerColumn;
    this.parameters = new float[5 * features];
  }

  /**
   * Returns five blocks with one float for each feature: the weights and biases of the tanh layer,
   * the weights and zero biases of the {@link ColumnRelevance} layer, and the weights of the
   * trainable scales.
   */
  static float[] parameters(Batch sample, Target target, int columns, int featuresPerColumn) {
    ColumnFeatures fitted = new ColumnFeatures(columns, featuresPerColumn);
    List<byte[]> bins = new ArrayList<>();
    float[] values = new float[sample.items()];
    for (int column = 0; column < columns; column++) {
      for (int item = 0; item < values.length; item++) {
        values[item] = sample.features()[item * columns + column];
      }
      float[] sorted = values.clone();
      Arrays.sort(sorted);
      fitted.fit(column * featuresPerColumn, sorted);
      bins.add(ColumnRelevance.bins(values, sorted));
    }
    fitted.setRelevance(ColumnRelevance.weights(sample, target, bins));
    return fitted.parameters;
  }

  private void setRelevance(double[] columns) {
    for (int feature = 0; feature < features; feature++) {
      parameters[2 * features + feature] = (float) columns[feature / featuresPerColumn];
    }
  }

  private void fit(int first, float[] sorted) {
    float lowest = sorted[0];
    float highest = sorted[sorted.length - 1];
    double range = (double) highest - lowest;
    double median = quantile(sorted, 0.5);
    if (hasOnly(sorted, lowest, highest)) {
      // A column that is constant in the sample may vary in other rows.
      set(first, median, CLIP * (range < MIN_SPREAD ? 1 : range), 1);
      return;
    }
    double interquartileRange = quantile(sorted, 0.75) - quantile(sorted, 0.25);
    set(
        first,
        median,
        CLIP * (interquartileRange < MIN_SPREAD ? range / 2 : interquartileRange),
        1);
    addSteps(first, sorted);
  }

  private void addSteps(int first, float[] sorted) {
    double from = quantile(sorted, TAIL);
    for (int step = 1; step < featuresPerColumn; step++) {
      double to = quantile(sorted, TAIL + (1 - 2 * TAIL) * step / (featuresPerColumn - 1));
      set(first + step, (from + to) / 2, (to - from) / SHARPNESS, SCALE_OF_STEP);
      from = to;
    }
  }

  private void set(int feature, double centre, double spread, float scale) {
    if (spread >= MIN_SPREAD) {
      parameters[feature] = (float) (1 / spread);
      parameters[features + feature] = (float) (-centre / spread);
      parameters[4 * features + feature] = scale;
    }
  }

  private static boolean hasOnly(float[] values, float first, float second) {
    for (float value : values) {
      if (value != first && value != second) {
        return false;
      }
    }
    return true;
  }

  private static double quantile(float[] sorted, double fraction) {
    return sorted[(int) (fraction * sorted.length)];
  }
}
