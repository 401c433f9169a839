package io.trainyard.contract.model;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;

/**
 * The decision threshold of a model with two classes.
 *
 * @param threshold the model predicts its second class if that has at least this probability; above
 *     0 and below 1. {@value #EVEN} removes a stored threshold
 */
public record Threshold(double threshold) {

  /** With this threshold, the more probable class wins. */
  public static final double EVEN = 0.5;

  public Threshold {
    if (!(threshold > 0 && threshold < 1)) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_REQUEST,
          "threshold",
          "The threshold must be above 0 and below 1, not " + threshold + ".");
    }
  }
}
