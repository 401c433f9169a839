package io.trainyard.engine.targets;

/**
 * The calibration of one tag (Platt, 1999): {@code sigmoid(slope * logit(p) + offset)}, where p is
 * the probability from the networks. Model files store it under these names.
 *
 * @param threshold the calibrated probability from which the tag is predicted
 */
public record PlattScaling(float slope, float offset, float threshold) {

  /** The identity, for checkpoints and for models without held-out predictions. */
  public static final PlattScaling NONE = new PlattScaling(1, 0, 0.5f);

  /**
   * Probabilities are clipped this far from 0 and 1. Closer to 1, a float has too few digits for
   * other runtimes to compute the same logit.
   */
  public static final float MIN_PROBABILITY = 1e-4f;

  public PlattScaling {
    if (!(slope >= 0 && Float.isFinite(slope + offset) && threshold > 0 && threshold < 1)) {
      throw new IllegalArgumentException("a tag with " + slope + ", " + offset + ", " + threshold);
    }
  }

  public float calibrated(float probability) {
    return (float) sigmoid(slope * logit(probability) + offset);
  }

  public static double logit(float probability) {
    double clipped = Math.max(MIN_PROBABILITY, Math.min(1 - MIN_PROBABILITY, probability));
    return StrictMath.log(clipped / (1 - clipped));
  }

  /** Uses StrictMath, which gives the same bits on every computer. */
  public static double sigmoid(double logit) {
    return 1 / (1 + StrictMath.exp(-logit));
  }
}
