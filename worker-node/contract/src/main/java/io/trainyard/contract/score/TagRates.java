package io.trainyard.contract.score;

/**
 * The precision and the recall over all items and tags, whose harmonic mean is the micro F1.
 *
 * @param precision how many of the predicted tags are right; 0 if none is predicted
 * @param recall how many of the true tags are found; 0 if there is none
 */
public record TagRates(double precision, double recall) {
  public TagRates {
    if (!(precision >= 0 && precision <= 1 && recall >= 0 && recall <= 1)) {
      throw new IllegalArgumentException("a precision of " + precision + ", recall " + recall);
    }
  }
}
