package io.trainyard.contract.score;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;

/**
 * An estimate with no more digits than its interval supports; an accuracy is in percent. The ends
 * are rounded outwards. Each figure has the scale with which it is to be shown.
 */
public record RoundedEstimate(
    ScoreMetric metric, BigDecimal value, BigDecimal low, BigDecimal high, BigDecimal baseline) {

  private static final int MAX_PERCENT_DECIMALS = 2;

  static RoundedEstimate of(Estimate estimate) {
    return estimate.score().metric().isShare() ? ofShare(estimate) : ofError(estimate);
  }

  private static RoundedEstimate ofShare(Estimate share) {
    int decimals =
        Math.max(
            0, Math.min(MAX_PERCENT_DECIMALS, decimals(100 * (share.high() - share.low()) / 2)));
    BigDecimal baseline = percent(share.baseline(), decimals, RoundingMode.HALF_UP);
    return new RoundedEstimate(
        share.score().metric(),
        percent(share.value(), decimals, RoundingMode.HALF_UP),
        percent(share.low(), decimals, RoundingMode.FLOOR),
        percent(share.high(), decimals, RoundingMode.CEILING),
        baseline.stripTrailingZeros());
  }

  private static RoundedEstimate ofError(Estimate error) {
    double width = error.high() - error.low();
    int ofValue = Math.max(decimals(width / 10), decimals(error.value()));
    int ofEnds = Math.max(decimals(width / 3), decimals(error.low()));
    BigDecimal value = BigDecimal.valueOf(error.value()).setScale(ofValue, RoundingMode.HALF_UP);
    int baselineDigits = Math.max(2, value.precision() - (ofValue - ofEnds));
    return new RoundedEstimate(
        ScoreMetric.ERROR,
        value,
        BigDecimal.valueOf(error.low()).setScale(ofEnds, RoundingMode.FLOOR),
        BigDecimal.valueOf(error.high()).setScale(ofEnds, RoundingMode.CEILING),
        BigDecimal.valueOf(error.baseline()).round(new MathContext(baselineDigits)));
  }

  /** The place of the first digit: 2 for 0.03, -3 for 4,000. */
  private static int decimals(double amount) {
    return amount > 0 ? (int) -Math.floor(Math.log10(amount)) : 0;
  }

  private static BigDecimal percent(double share, int decimals, RoundingMode mode) {
    return BigDecimal.valueOf(share).movePointRight(2).setScale(decimals, mode);
  }

  /** One of the figures as people of a country write it. */
  public static String text(BigDecimal figure, Locale locale) {
    return String.format(locale, "%,." + Math.max(0, figure.scale()) + "f", figure);
  }
}
