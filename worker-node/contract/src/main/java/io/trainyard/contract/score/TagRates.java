package io.trainyard.contract.score;

/**
 * The two shares of which the micro F1 is the harmonic mean, over all items and tags.
 *
 * @param precision how many of the given tags are right; 0 if none is given
 * @param recall how many of the true tags are found; 0 if there is none
 */
public record TagRates(double precision, double recall) {
  public TagRates {
    if (!(precision >= 0 && precision <= 1 && recall >= 0 && recall <= 1)) {
      throw new IllegalArgumentException("a precision of " + precision + ", recall " + recall);
    }
  }
}
