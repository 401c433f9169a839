package io.trainyard.engine.explain;

import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.internal.label.OneNumber;
import io.trainyard.contract.internal.label.TagSet;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.targets.TemperatureScaling;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Measures how strongly the outputs of a model speak for one answer. Probabilities would hide all
 * changes of a confident model, so classes and tags have log-odds.
 *
 * @param output the index of the class or tag; 0 for a number
 */
public record Evidence(ModelProvenance model, int output) {
  /** A smaller effect moves a probability by at most 12 points, or a number within its range. */
  private static final double MIN_EFFECT = 0.5;

  /** A float cannot be closer to 1. */
  private static final double MIN_TAG_PROBABILITY = 6e-8;

  /** Returns the probability, or the number in the unit of its label. */
  public double value(float[] outputs) {
    return model.label() instanceof OneNumber
        ? model.regressionTarget().prediction(outputs[0], model.rangeMargin()).value()
        : outputs[output];
  }

  /** Returns by how much the evidence of the whole item exceeds that of each occluded copy. */
  public double[] effects(float[] whole, List<float[]> occluded) {
    LabelType label = model.label();
    return occluded.stream()
        .mapToDouble(outputs -> of(label, whole) - of(label, outputs))
        .toArray();
  }

  public static boolean isFlat(double[] effects) {
    return Arrays.stream(effects).allMatch(effect -> Math.abs(effect) < MIN_EFFECT);
  }

  private double of(LabelType label, float[] outputs) {
    if (label instanceof OneNumber) {
      return outputs[0] / Math.max(model.rangeMargin(), Math.ulp(1f));
    }
    if (label instanceof TagSet) {
      return logOdds(outputs[output], 1 - outputs[output], MIN_TAG_PROBABILITY);
    }
    // The sum of the others is still exact when the probability has been rounded to 1.
    double others =
        IntStream.range(0, outputs.length)
            .filter(i -> i != output)
            .mapToDouble(i -> outputs[i])
            .sum();
    return logOdds(outputs[output], others, TemperatureScaling.MIN_PROBABILITY);
  }

  private static double logOdds(double pro, double contra, double least) {
    return Math.log(Math.max(pro, least) / Math.max(contra, least));
  }

  static double rounded(double effect) {
    return Math.round(effect * 1000) / 1000.0;
  }
}
