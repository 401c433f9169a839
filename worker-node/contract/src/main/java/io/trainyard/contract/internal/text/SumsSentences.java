package io.trainyard.contract.internal.text;

import io.trainyard.contract.score.Sums;
import io.trainyard.contract.score.Sums.Deviation;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Optional;

/**
 * Says in one language whether answers can be added up, and if not, how far their sum is off and
 * why.
 */
public record SumsSentences(Sentences sentences) {
  /** From this ratio on, a factor is easier to read than a percentage. */
  private static final double MANY_TIMES = 2;

  private static final MathContext SHOWN = new MathContext(3);

  public String of(Sums sums) {
    return ofAnswers(sums)
        + Optional.ofNullable(sums.leftOut()).map(rows -> " " + of(rows, sums)).orElse("");
  }

  /** Returns "sums to 71 %", for lists; empty if a percentage would say nothing. */
  Optional<String> brief(Sums sums) {
    return hasShare(sums)
        ? Optional.of(sentences.get("verdict.inUse.sums", percent(sums.share())))
        : Optional.empty();
  }

  private String ofAnswers(Sums sums) {
    Deviation deviation = sums.deviation();
    if (sums.answer().equals(Sums.TYPICAL)) {
      return sentences.get("verdict.sums.typical", percent(sums.share())) + cause(sums);
    }
    if (deviation != null && !hasShare(sums)) {
      return sentences.get("verdict.sums.totals", shown(deviation.sum()), shown(deviation.total()))
          + cause(sums);
    }
    if (Math.abs(sums.share() - 1) > Sums.TOLERANCE) {
      return sentences.get("verdict.sums.off", size(sums.share())) + cause(sums);
    }
    return sentences.get(sums.addUp() ? "verdict.sums.expected" : "verdict.sums.ofLabelled");
  }

  private String of(Sums.LeftOut rows, Sums sums) {
    double share = sums.share() * rows.allRows() / Math.max(1, rows.allRows() - rows.rows());
    String left = sentences.get("verdict.sums.leftOut", rows.rows(), rows.allRows());
    return left
        + " "
        + (hasShare(sums) && share > 1 + Sums.TOLERANCE
            ? sentences.get("verdict.sums.ifZero.size", size(share))
                + " "
                + sentences.get("verdict.sums.ifZero.remedy")
            : sentences.get("verdict.sums.ifZero"));
  }

  /** An imported run can name any cause. */
  private String cause(Sums sums) {
    return Optional.ofNullable(sums.deviation())
        .flatMap(found -> sentences.find("verdict.sums.cause." + found.cause(), found.outliers()))
        .map(sentence -> " " + sentence)
        .orElse("");
  }

  /** Returns a text such as "29 % too low" or "4.4 times too high". */
  private String size(double share) {
    if (share >= MANY_TIMES) {
      return sentences.get("verdict.sums.times", share);
    }
    return sentences.get(
        share < 1 ? "verdict.sums.low" : "verdict.sums.high", percent(Math.abs(share - 1)));
  }

  /** "Too low" is unclear for a negative total, and any percentage for one near 0. */
  private static boolean hasShare(Sums sums) {
    Deviation deviation = sums.deviation();
    return deviation == null
        || (deviation.total() > 0
            && deviation.sum() >= 0
            && !deviation.cause().equals(Deviation.CANCELLING));
  }

  private static long percent(double share) {
    return Math.round(100 * share);
  }

  private static double shown(double amount) {
    return Double.isFinite(amount) ? BigDecimal.valueOf(amount).round(SHOWN).doubleValue() : amount;
  }
}
