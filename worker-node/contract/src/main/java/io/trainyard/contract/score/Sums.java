package io.trainyard.contract.score;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What the answers for an amount stand for, and what they add up to.
 *
 * @param answer {@value #TYPICAL}: true values are about as often above as below; {@value
 *     #EXPECTED}: the mean of such items; or {@value #MEAN}: the same for a label that is not
 *     skewed or can be negative, whose baseline stays the median
 * @param share the sum of the answers over the true total of all items with a label; 0 if that is 0
 * @param beatsGuessing whether expected values have a clearly lower deviance than the mean of all
 * @param deviation null if the sum is right or only that of typical values, and up to version 0.5.0
 * @param leftOut null unless rows without a label are enough to change a sum
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Sums(
    String answer,
    double share,
    boolean beatsGuessing,
    @Nullable Deviation deviation,
    @Nullable LeftOut leftOut) {
  public static final String TYPICAL = "typical";
  public static final String EXPECTED = "expected";
  public static final String MEAN = "mean";

  /** A sum counts as right within this share of the true total. */
  public static final double TOLERANCE = 0.05;

  public Sums {
    Objects.requireNonNull(answer);
  }

  /**
   * How and why the sum of the answers differs from the true total.
   *
   * @param cause {@value #OUTLIERS}: extreme amounts were clipped for the training; {@value
   *     #CANCELLING}: the total is a small difference of positive and negative amounts; {@value
   *     #CHANCE}: the held-out items are too few to tell; or {@value #BIAS}: their answers lean to
   *     one side
   * @param outliers how many amounts were clipped
   */
  public record Deviation(double sum, double total, String cause, long outliers) {
    public static final String OUTLIERS = "outliers";
    public static final String CANCELLING = "cancelling";
    public static final String CHANCE = "chance";
    public static final String BIAS = "bias";

    public Deviation {
      Objects.requireNonNull(cause);
    }
  }

  /** So many of all rows of a table had no number as their label. */
  public record LeftOut(long rows, long allRows) {
    /** Returns whether a sum over all rows would be off if so many of them stood for 0. */
    public static boolean matter(long rows, long allRows) {
      return rows > TOLERANCE * (allRows - rows);
    }
  }

  /** Returns whether the answers are means whose measured sum is right. */
  public boolean addUp() {
    return !answer.equals(TYPICAL)
        && Math.abs(share - 1) <= TOLERANCE
        && deviation == null
        && leftOut == null;
  }
}
