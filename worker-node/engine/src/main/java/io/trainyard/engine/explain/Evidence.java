package io.trainyard.engine.explain;

import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.targets.ItemTarget;
import java.util.Arrays;
import java.util.List;

/** Measures how strongly the outputs of a model speak for one answer. */
public final class Evidence {
  /** A smaller effect moves a probability by at most 12 points, or a number within its range. */
  private static final double MIN_EFFECT = 0.5;

  private final ItemTarget target;
  private final double margin;
  private final int output;

  /**
   * @param output the index of the class or tag; 0 for a number
   */
  public Evidence(ModelProvenance model, int output) {
    this.target = model.layout().itemTarget();
    this.margin = model.rangeMargin();
    this.output = output;
  }

  public int output() {
    return output;
  }

  /** Returns the probability, or the number in the unit of its label. */
  public double value(float[] outputs) {
    return target.value(outputs, output, margin);
  }

  /** Returns by how much the evidence of the whole item exceeds that of each occluded copy. */
  public double[] effects(float[] whole, List<float[]> occluded) {
    double ofWhole = target.evidence(whole, output, margin);
    return occluded.stream()
        .mapToDouble(outputs -> ofWhole - target.evidence(outputs, output, margin))
        .toArray();
  }

  public static boolean isFlat(double[] effects) {
    return Arrays.stream(effects).allMatch(effect -> Math.abs(effect) < MIN_EFFECT);
  }

  static double rounded(double effect) {
    return Math.round(effect * 1000) / 1000.0;
  }
}
