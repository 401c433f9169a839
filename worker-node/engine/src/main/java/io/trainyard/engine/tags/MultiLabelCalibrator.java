package io.trainyard.engine.tags;

import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.targets.PlattScaling;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Fits the Platt scaling and the decision threshold of each tag. A rare tag has too few items to
 * fit them alone, so both are shrunk towards values that all tags share.
 */
final class MultiLabelCalibrator {
  /**
   * The precisions (inverse variances) of the Gaussian priors around the shared slope and offset.
   */
  private static final double SLOPE_PRECISION = 25;

  private static final double OFFSET_PRECISION = 2;
  private static final int NEWTON_STEPS = 12;
  private static final int MAX_SHARED_PROBABILITIES = 200_000;

  /**
   * A tag with this many items gets a threshold halfway between the shared one and its own best.
   */
  private static final double THRESHOLD_PRIOR_ITEMS = 1000;

  private static final int STEPS = 100;

  private MultiLabelCalibrator() {}

  /** Needs at least one prediction. */
  static List<PlattScaling> fit(List<HeldOutPrediction> heldOut) {
    int tagCount = heldOut.get(0).outputs().length;
    List<HeldOutPrediction> sample =
        heldOut.subList(0, Math.min(heldOut.size(), MAX_SHARED_PROBABILITIES / tagCount));
    PlattScaling shared = fitPlattScaling(sample, 0, tagCount, PlattScaling.NONE, 1);
    List<PlattScaling> scalings =
        IntStream.range(0, tagCount)
            .mapToObj(tag -> fitPlattScaling(heldOut, tag, tag + 1, shared, SLOPE_PRECISION))
            .toList();
    return withThresholds(scalings, heldOut);
  }

  private static List<PlattScaling> withThresholds(
      List<PlattScaling> scalings, List<HeldOutPrediction> heldOut) {
    int tagCount = scalings.size();
    // These count predicted positives and true positives by (tag, threshold). The last row sums
    // over all tags.
    double[][] predicted = new double[tagCount + 1][STEPS];
    double[][] truePositives = new double[tagCount + 1][STEPS];
    for (int tag = 0; tag < tagCount; tag++) {
      for (HeldOutPrediction prediction : heldOut) {
        int step =
            Math.min(
                STEPS - 1, (int) (scalings.get(tag).calibrated(prediction.outputs()[tag]) * STEPS));
        predicted[tag][step]++;
        truePositives[tag][step] += prediction.label()[tag];
      }
      for (int step = STEPS - 1; step >= 0; step--) {
        predicted[tag][step] += step + 1 < STEPS ? predicted[tag][step + 1] : 0;
        truePositives[tag][step] += step + 1 < STEPS ? truePositives[tag][step + 1] : 0;
        predicted[tagCount][step] += predicted[tag][step];
        truePositives[tagCount][step] += truePositives[tag][step];
      }
    }
    // Predicting a tag raises the F1 if its calibrated probability is above half the best F1.
    double halfBestF1 =
        IntStream.range(0, STEPS)
                .mapToDouble(step ->
                    MultiLabelEvaluator.f1(
                        truePositives[tagCount][step],
                        predicted[tagCount][step],
                        truePositives[tagCount][0]))
                .max()
                .orElseThrow()
            / 2;
    double sharedThreshold = halfBestF1 > 0 ? halfBestF1 : PlattScaling.NONE.threshold();
    return IntStream.range(0, tagCount)
        .mapToObj(tag ->
            new PlattScaling(
                scalings.get(tag).slope(),
                scalings.get(tag).offset(),
                threshold(predicted[tag], truePositives[tag], sharedThreshold)))
        .toList();
  }

  /** Returns a threshold in whole percent, because users see it. */
  private static float threshold(
      double[] predicted, double[] truePositives, double sharedThreshold) {
    double[] gain = new double[STEPS];
    Arrays.setAll(gain, step -> truePositives[step] - sharedThreshold * predicted[step]);
    int best = (int) Math.round(sharedThreshold * STEPS);
    for (int step = 1; step < STEPS; step++) {
      best = gain[step] > gain[best] ? step : best;
    }
    double ownWeight = truePositives[0] / (truePositives[0] + THRESHOLD_PRIOR_ITEMS);
    return Math.max(1, Math.round(ownWeight * best + (1 - ownWeight) * sharedThreshold * STEPS))
        / (float) STEPS;
  }

  /** Fits a logistic regression on the logits of a range of tags with Newton's method. */
  private static PlattScaling fitPlattScaling(
      List<HeldOutPrediction> heldOut,
      int from,
      int to,
      PlattScaling prior,
      double slopePrecision) {
    int width = to - from;
    double[] logits = new double[heldOut.size() * width];
    Arrays.setAll(
        logits, i -> PlattScaling.logit(heldOut.get(i / width).outputs()[from + i % width]));
    double slope = prior.slope();
    double offset = prior.offset();
    for (int round = 0; round < NEWTON_STEPS; round++) {
      double gradSlope = slopePrecision * (slope - prior.slope());
      double gradOffset = OFFSET_PRECISION * (offset - prior.offset());
      double hessianSlope = slopePrecision;
      double hessianMixed = 0;
      double hessianOffset = OFFSET_PRECISION;
      for (int i = 0; i < logits.length; i++) {
        double p = PlattScaling.sigmoid(slope * logits[i] + offset);
        double gradLogit = p - heldOut.get(i / width).label()[from + i % width];
        gradSlope += gradLogit * logits[i];
        gradOffset += gradLogit;
        hessianSlope += p * (1 - p) * logits[i] * logits[i];
        hessianMixed += p * (1 - p) * logits[i];
        hessianOffset += p * (1 - p);
      }
      double determinant = hessianSlope * hessianOffset - hessianMixed * hessianMixed;
      double slopeStep = (hessianOffset * gradSlope - hessianMixed * gradOffset) / determinant;
      double offsetStep = (hessianSlope * gradOffset - hessianMixed * gradSlope) / determinant;
      // Full Newton steps would overshoot for very overconfident probabilities.
      double stepLength = Math.max(2 * slopeStep / slope, Math.hypot(slopeStep, offsetStep));
      slope -= slopeStep / Math.max(1, stepLength);
      offset -= offsetStep / Math.max(1, stepLength);
    }
    return new PlattScaling((float) slope, (float) offset, prior.threshold());
  }
}
