package io.trainyard.contract.model;

import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * The probability that a model gives to one class.
 *
 * @param index number of the class, from 0
 * @param label name of the class
 * @param probability from 0 to 1; the probabilities of all classes add up to 1, but not those of
 *     tags
 */
public record ClassProbability(int index, String label, double probability) {
  private static final int DECIMALS = 6;

  /** The probability as text with at most six decimals, such as {@code 0.9931}. */
  public String shortText() {
    return BigDecimal.valueOf(probability)
        .setScale(DECIMALS, RoundingMode.HALF_UP)
        .stripTrailingZeros()
        .toPlainString();
  }
}
