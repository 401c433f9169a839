package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.math.BigDecimal;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/**
 * A label that is a number. It has two forms: the value in its own unit, and the target that a
 * network is trained on. Datasets without {@link DatasetManifest#labelFloats} store a third, the
 * level. StrictMath gives the same bits on every computer.
 *
 * @param median of the training split
 * @param levels the range of the values, and how older datasets store them
 * @param targets how values become targets
 */
public record NumberLabel(double median, Levels levels, Targets targets) {
  public static final int LEVELS = 1 << 16;

  /** Larger values count as missing, so that their squares can be added up. */
  public static final double MAX_VALUE = 1e30;

  private static final int WRITTEN_DIGITS = 12;

  public NumberLabel {
    require(levels != null && targets != null && Math.abs(median) <= MAX_VALUE);
  }

  /** The label of data with this preparation; null for classes. */
  public static @Nullable NumberLabel of(@Nullable Preparation preparation) {
    return preparation == null ? null : preparation.numberLabel();
  }

  /** A value as the user wrote it; that of a level without the digits that a level lacks. */
  public String textOf(double value) {
    BigDecimal exact = BigDecimal.valueOf(value).stripTrailingZeros();
    int level = levels.levelOf(value);
    // A level has all digits of a double, and a value that people write almost never hits one.
    return exact.precision() > WRITTEN_DIGITS && levels.valueOf(level) == value
        ? levels.textOf(level)
        : exact.toPlainString();
  }

  private static void require(boolean holds) {
    if (!holds) {
      throw new IllegalArgumentException("the scale of the label is impossible");
    }
  }

  /**
   * Levels from the lowest to the highest value of all splits. They are even within a spread of the
   * centre and logarithmic beyond it, so an outlier costs the others almost no precision.
   */
  public record Levels(double lowest, double highest, double centre, double spread) {
    public Levels {
      require(-MAX_VALUE <= lowest && lowest < highest && highest <= MAX_VALUE);
      require(lowest <= centre && centre <= highest);
      require(spread > 0 && Double.isFinite(spread + (highest - lowest) / spread));
    }

    public int levelOf(double value) {
      double first = squeezed(lowest);
      return (int)
          Math.round((squeezed(value) - first) / (squeezed(highest) - first) * (LEVELS - 1));
    }

    public double valueOf(int level) {
      double first = squeezed(lowest);
      double at = first + (squeezed(highest) - first) * level / (LEVELS - 1);
      return centre + Math.copySign(spread * StrictMath.expm1(Math.abs(at)), at);
    }

    /** The value without the digits that a level does not hold. */
    public String textOf(int level) {
      double step = Math.abs(valueOf(level + 1) - valueOf(level));
      int decimals = (int) -Math.ceil(Math.log10(Math.max(step, Double.MIN_NORMAL)));
      return BigDecimal.valueOf(valueOf(level))
          .setScale(decimals, RoundingMode.HALF_UP)
          .stripTrailingZeros()
          .toPlainString();
    }

    private double squeezed(double value) {
      return Math.copySign(StrictMath.log1p(Math.abs(value - centre) / spread), value - centre);
    }
  }

  /**
   * A target is {@code (x - mean) / deviation}, where x is the value or, for a skewed label, {@code
   * ln(value + logOffset)}.
   *
   * @param lowest the lowest value of the training split without outliers, which are clipped to it
   * @param highest the highest such value
   * @param logOffset null if the label is not skewed
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Targets(
      double lowest, double highest, @Nullable Double logOffset, double mean, double deviation) {
    public Targets {
      require(-MAX_VALUE <= lowest && lowest < highest && highest <= MAX_VALUE);
      require(logOffset == null || (lowest + logOffset > 0 && logOffset <= MAX_VALUE));
      require(deviation > 0 && Double.isFinite(mean + deviation));
    }

    public double targetOf(double value) {
      return unlimited(Math.max(lowest, Math.min(highest, value)));
    }

    /** Returns a finite value for every target but NaN. */
    public double valueOf(double target) {
      double x = mean + deviation * Math.max(least(), Math.min(most(), target));
      double value = logOffset == null ? x : StrictMath.exp(x) - logOffset;
      return lowest < 0 ? value : Math.max(0, value);
    }

    /**
     * Returns the lower limit of predictions. They reach as far beyond the training targets as
     * those are apart, and are negative only if a training value is.
     */
    public double least() {
      double least = 2 * unlimited(lowest) - unlimited(highest);
      return lowest < 0 ? least : Math.max(least, unlimited(0));
    }

    public double most() {
      return 2 * unlimited(highest) - unlimited(lowest);
    }

    /** Returns the target of a value from any split, within the limits of predictions. */
    public double answerFor(double value) {
      return Math.max(least(), Math.min(most(), unlimited(value)));
    }

    private double unlimited(double value) {
      double x = logOffset == null ? value : StrictMath.log(Math.max(0, value + logOffset));
      return (x - mean) / deviation;
    }
  }
}
