package io.trainyard.engine.tags;

import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.targets.PlattScaling;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds the calibration and the threshold of each tag. A rare tag has too few items for its own, so
 * both are drawn towards values that all tags share.
 */
final class MultiLabelCalibrator {
  /** The inverse variances of slopes and offsets around the shared ones. */
  private static final double SLOPE_PRIOR = 25;

  private static final double OFFSET_PRIOR = 2;
  private static final int NEWTON_STEPS = 12;
  private static final int MAX_SHARED_ANSWERS = 200_000;

  /** A tag of so many items is halfway between the shared threshold and its own best. */
  private static final double ITEMS_FOR_HALF = 1000;

  private static final int STEPS = 100;

  private MultiLabelCalibrator() {}

  /** Takes at least one answer. */
  static List<PlattScaling> fit(List<HeldOutPrediction> heldOut) {
    int tags = heldOut.get(0).outputs().length;
    List<HeldOutPrediction> some =
        heldOut.subList(0, Math.min(heldOut.size(), MAX_SHARED_ANSWERS / tags));
    PlattScaling shared = platt(some, 0, tags, PlattScaling.NONE, 1);
    List<PlattScaling> scales =
        IntStream.range(0, tags)
            .mapToObj(tag -> platt(heldOut, tag, tag + 1, shared, SLOPE_PRIOR))
            .toList();

    // From each threshold on: how many items get each tag, and how many of them have it.
    double[][] given = new double[tags + 1][STEPS];
    double[][] found = new double[tags + 1][STEPS];
    for (int tag = 0; tag < tags; tag++) {
      for (HeldOutPrediction answer : heldOut) {
        int step =
            Math.min(STEPS - 1, (int) (scales.get(tag).calibrated(answer.outputs()[tag]) * STEPS));
        given[tag][step]++;
        found[tag][step] += answer.label()[tag];
      }
      for (int step = STEPS - 1; step >= 0; step--) {
        given[tag][step] += step + 1 < STEPS ? given[tag][step + 1] : 0;
        found[tag][step] += step + 1 < STEPS ? found[tag][step + 1] : 0;
        given[tags][step] += given[tag][step];
        found[tags][step] += found[tag][step];
      }
    }
    // A calibrated answer adds to the F1 if its probability is above half the best F1.
    double half =
        IntStream.range(0, STEPS)
                .mapToDouble(
                    at -> MultiLabelEvaluator.f1(found[tags][at], given[tags][at], found[tags][0]))
                .max()
                .orElseThrow()
            / 2;
    double common = half > 0 ? half : PlattScaling.NONE.threshold();
    return IntStream.range(0, tags)
        .mapToObj(
            tag ->
                new PlattScaling(
                    scales.get(tag).slope(),
                    scales.get(tag).offset(),
                    threshold(given[tag], found[tag], common)))
        .toList();
  }

  /** In whole percent, because users see it. */
  private static float threshold(double[] given, double[] found, double common) {
    double[] gain = new double[STEPS];
    Arrays.setAll(gain, step -> found[step] - common * given[step]);
    int best = (int) Math.round(common * STEPS);
    for (int step = 1; step < STEPS; step++) {
      best = gain[step] > gain[best] ? step : best;
    }
    double own = found[0] / (found[0] + ITEMS_FOR_HALF);
    return Math.max(1, Math.round(own * best + (1 - own) * common * STEPS)) / (float) STEPS;
  }

  /** Platt's logistic regression on the log odds of some tags, by Newton's method. */
  private static PlattScaling platt(
      List<HeldOutPrediction> heldOut, int from, int to, PlattScaling prior, double slopePrior) {
    int width = to - from;
    double[] odds = new double[heldOut.size() * width];
    Arrays.setAll(
        odds, i -> PlattScaling.logit(heldOut.get(i / width).outputs()[from + i % width]));
    double slope = prior.slope();
    double offset = prior.offset();
    for (int round = 0; round < NEWTON_STEPS; round++) {
      double bySlope = slopePrior * (slope - prior.slope());
      double byOffset = OFFSET_PRIOR * (offset - prior.offset());
      double slopes = slopePrior;
      double mixed = 0;
      double offsets = OFFSET_PRIOR;
      for (int i = 0; i < odds.length; i++) {
        double p = PlattScaling.sigmoid(slope * odds[i] + offset);
        double error = p - heldOut.get(i / width).label()[from + i % width];
        bySlope += error * odds[i];
        byOffset += error;
        slopes += p * (1 - p) * odds[i] * odds[i];
        mixed += p * (1 - p) * odds[i];
        offsets += p * (1 - p);
      }
      double determinant = slopes * offsets - mixed * mixed;
      double slopeStep = (offsets * bySlope - mixed * byOffset) / determinant;
      double offsetStep = (slopes * byOffset - mixed * bySlope) / determinant;
      // Full steps overshoot for answers that are much too sure.
      double length = Math.max(2 * slopeStep / slope, Math.hypot(slopeStep, offsetStep));
      slope -= slopeStep / Math.max(1, length);
      offset -= offsetStep / Math.max(1, length);
    }
    return new PlattScaling((float) slope, (float) offset, prior.threshold());
  }
}
