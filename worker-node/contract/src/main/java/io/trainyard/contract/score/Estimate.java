package io.trainyard.contract.score;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.detection.DetectionRates;
import io.trainyard.contract.forecast.ForecastSpan;
import io.trainyard.contract.internal.text.VerdictSentences;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The score to expect on new items, measured on held-out items.
 *
 * @param metric {@code accuracy}, from 0 to 1, or {@code error}: the mean absolute error in the
 *     unit of the label
 * @param low with {@code high} the 95 % interval
 * @param baseline the score of always guessing the most frequent class, or the median
 * @param items how many items were answered
 * @param rmse root of the mean squared error; null for classes
 * @param r2 fraction of the variance that the model explains; null for classes, and if all true
 *     values are equal
 * @param span only for a forecast, whose items are the values of its backtests, and whose baseline
 *     repeats the last season
 * @param tags only for tags. All figures are then of the micro F1, although the metric is named
 *     {@code accuracy}; the baseline always gives the most frequent tags
 * @param changed only if the model scores better on its changed dataset than can be promised. The
 *     items, the RMSE and R² are those of this score
 * @param rare only if one class is rare, and the answers are clearly better than chance
 * @param sums only for an amount, or a number whose sum is off. The baseline of expected values
 *     guesses the mean
 * @param atThreshold only for a run or model with a stored threshold. The other fields are those
 *     without it, by which runs are ranked
 * @param boxes only for boxes. The value and its interval are then the mAP50, although the metric
 *     is named {@code accuracy}; the items are pictures
 * @param caveat why the estimate does not hold, or which test items it does not count
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Estimate(
    String metric,
    double value,
    double low,
    double high,
    double baseline,
    long items,
    @Nullable Double rmse,
    @Nullable Double r2,
    @Nullable ForecastSpan span,
    @Nullable TagRates tags,
    @Nullable ChangedScore changed,
    @Nullable RareClass rare,
    @Nullable Sums sums,
    @Nullable Estimate atThreshold,
    @Nullable DetectionRates boxes,
    @Nullable Caveat caveat) {

  public Estimate {
    if (metric == null
        || !(0 <= low && low <= value && value <= high && baseline >= 0)
        || !Double.isFinite(high + baseline)) {
      throw new IllegalArgumentException(
          "an estimate of " + value + " from " + low + " to " + high);
    }
  }

  /** An estimate of classes or of a number, without further details. */
  public static Estimate of(
      String metric,
      double value,
      double low,
      double high,
      double baseline,
      long items,
      @Nullable Double rmse,
      @Nullable Double r2) {
    return new Estimate(
        metric, value, low, high, baseline, items, rmse, r2, null, null, null, null, null, null,
        null, null);
  }

  public Estimate withTags(@Nullable TagRates rates) {
    return with(rates, rare, sums, atThreshold, boxes);
  }

  public Estimate withRare(@Nullable RareClass found) {
    return with(tags, found, sums, atThreshold, boxes);
  }

  public Estimate withSums(@Nullable Sums found) {
    return with(tags, rare, found, atThreshold, boxes);
  }

  public Estimate withThreshold(Estimate measured) {
    return with(tags, rare, sums, measured, boxes);
  }

  public Estimate withBoxes(DetectionRates rates) {
    return with(tags, rare, sums, atThreshold, rates);
  }

  private Estimate with(
      @Nullable TagRates ofTags,
      @Nullable RareClass found,
      @Nullable Sums totals,
      @Nullable Estimate measured,
      @Nullable DetectionRates ofBoxes) {
    return new Estimate(
        metric, value, low, high, baseline, items, rmse, r2, span, ofTags, changed, found, totals,
        measured, ofBoxes, caveat);
  }

  public Estimate withCaveat(@Nullable Caveat found) {
    return new Estimate(
        metric,
        value,
        low,
        high,
        baseline,
        items,
        rmse,
        r2,
        span,
        tags,
        changed,
        rare,
        sums,
        atThreshold,
        boxes,
        found);
  }

  /** Returns whether the score may be expected of new items. */
  public boolean holds() {
    return caveat == null || !caveat.voidsTheVerdict();
  }

  /** Returns the estimate to show, which is that of the stored threshold if there is one. */
  public Estimate current() {
    return atThreshold == null ? this : atThreshold;
  }

  /** Promises only what the cautious estimate does, and keeps this score as the changed one. */
  public Estimate limitedTo(Estimate cautious) {
    boolean looksEqual = rounded().value().compareTo(cautious.rounded().value()) == 0;
    return score().isBetterThan(cautious.score()) && !looksEqual
        ? new Estimate(
            metric,
            cautious.value,
            cautious.low,
            cautious.high,
            cautious.baseline,
            items,
            rmse,
            r2,
            span,
            cautious.tags,
            new ChangedScore(value, low, high, baseline),
            /* rare= */ null,
            /* sums= */ null,
            /* atThreshold= */ null,
            cautious.boxes,
            caveat)
        : this;
  }

  /** The score by the newest labels, on which the runs of one version can be compared. */
  public Estimate byNewestLabels() {
    return changed == null
        ? this
        : new Estimate(
            metric,
            changed.value(),
            changed.low(),
            changed.high(),
            changed.baseline(),
            items,
            rmse,
            r2,
            span,
            tags,
            null,
            null,
            null,
            null,
            boxes,
            caveat);
  }

  public Estimate withSpan(ForecastSpan forecast) {
    return new Estimate(
        metric, value, low, high, baseline, items, rmse, r2, forecast, null, null, null, null, null,
        null, null);
  }

  /**
   * An accuracy whose interval is that of so many independent items, which may be fewer than were
   * answered.
   */
  public static Estimate ofAccuracy(
      double value, double baseline, long items, double independentItems) {
    Interval interval = Interval.ofShare(value, independentItems);
    return Estimate.of(
        ScoreMetric.ACCURACY.word(),
        value,
        interval.low(),
        interval.high(),
        baseline,
        items,
        null,
        null);
  }

  /** An error whose interval is that of so many independent items. */
  public static Estimate ofErrors(NumberErrors errors, double independentItems) {
    double variance = Math.max(0, errors.rmse() * errors.rmse() - errors.error() * errors.error());
    Interval interval =
        Interval.ofPositiveMean(errors.error(), Math.sqrt(variance), independentItems);
    return Estimate.of(
        ScoreMetric.ERROR.word(),
        errors.error(),
        interval.low(),
        interval.high(),
        errors.baselineError(),
        errors.items(),
        errors.rmse(),
        errors.r2());
  }

  /** From counts of independent items as [actual class][predicted class]; null without items. */
  public static @Nullable Estimate ofConfusion(List<List<Integer>> confusion) {
    long items = 0;
    long right = 0;
    long largestClass = 0;
    for (int actual = 0; actual < confusion.size(); actual++) {
      List<Integer> row = confusion.get(actual);
      // An imported matrix can have any shape and numbers.
      if (row.size() != confusion.size() || row.stream().anyMatch(count -> count < 0)) {
        return null;
      }
      long ofClass = row.stream().mapToLong(Integer::longValue).sum();
      items += ofClass;
      right += row.get(actual);
      largestClass = Math.max(largestClass, ofClass);
    }
    return items == 0
        ? null
        : ofAccuracy((double) right / items, (double) largestClass / items, items, (double) items);
  }

  /** Throws an IllegalArgumentException for a metric that this version does not know. */
  public Score score() {
    if (tags != null || boxes != null) {
      return shareOf(this).of(value);
    }
    return Stream.of(ScoreMetric.values())
        .filter(known -> known.word().equals(metric))
        .findFirst()
        .orElseThrow(
            () -> new IllegalArgumentException("an estimate of " + Words.printable(metric)))
        .of(value);
  }

  /** What the fields for the accuracy measure in a record that has this estimate. */
  public static ScoreMetric shareOf(@Nullable Estimate estimate) {
    if (estimate != null && estimate.boxes != null) {
      return ScoreMetric.MAP50;
    }
    return estimate == null || estimate.tags == null ? ScoreMetric.ACCURACY : ScoreMetric.F1;
  }

  /**
   * Whether even the bad end of the interval is better than guessing. A forecast or an amount may
   * also have shown it side by side with its baseline, and a classifier by finding a rare class.
   */
  public boolean beatsBaseline() {
    if (rare != null
        || (sums != null && sums.beatsGuessing())
        || (span != null && span.details() != null && span.details().clearlyBetter())) {
      return true;
    }
    return score().metric().isShare() ? low > baseline : high < baseline;
  }

  /**
   * Returns whether the two differ significantly, by Newcombe's rule for two intervals. It treats
   * the two samples as independent, so it is cautious for two models of one dataset.
   *
   * @throws IllegalArgumentException if the other estimate has another metric
   */
  public boolean differsFrom(Estimate other) {
    if (!metric.equals(other.metric)) {
      throw new IllegalArgumentException(metric + " cannot be compared with " + other.metric);
    }
    Estimate upper = value > other.value ? this : other;
    Estimate lower = value > other.value ? other : this;
    return upper.value - lower.value
        > Math.hypot(upper.value - upper.low, lower.high - lower.value);
  }

  /** The figures with the digits that the interval supports. */
  public RoundedEstimate rounded() {
    return RoundedEstimate.of(this);
  }

  /**
   * Returns a text such as "RMSE 15,000, R² 0.900"; empty for classes.
   *
   * @param r2Name how the output can write R²
   */
  public Optional<String> errorFigures(String r2Name) {
    String explained = r2 == null ? "" : String.format(Locale.ROOT, ", %s %.3f", r2Name, r2);
    return Optional.ofNullable(rmse).map(root -> "RMSE " + Words.amount(root) + explained);
  }

  /** The verdict in English: "Expect about 91 % right (86 to 95). Always guessing gives 20 %." */
  public String sentence() {
    return VerdictSentences.PLAIN.expectation(this) + " " + VerdictSentences.PLAIN.baseline(this);
  }
}
