package io.trainyard.engine.assessment;

import io.trainyard.contract.score.Sums;
import io.trainyard.contract.score.Sums.Deviation;
import io.trainyard.engine.targets.ScoredPrediction;
import io.trainyard.engine.targets.ScoredPrediction.NumberPrediction;
import io.trainyard.engine.targets.SampleMean;
import io.trainyard.engine.targets.RegressionTarget;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Measures what the answers for a number add up to. The held-out answers show how far they are from
 * the labels as these were learned, and all labels show what the outliers add to that. So a huge
 * loss counts once, whichever split it is in. Not thread-safe.
 */
final class SumMeasurement {
  /** A total below this share of all amounts without their signs is mostly noise. */
  private static final double CANCELLED = 0.2;

  /** A label with this share of zeros is taken for an amount, whatever its other values are. */
  private static final double MANY_ZEROS = 0.2;

  private final RegressionTarget target;
  private long items;
  private long zeros;
  private long outliers;
  private double total;
  private double learnedTotal;
  private double learnedSize;

  SumMeasurement(RegressionTarget target) {
    this.target = target;
  }

  /** Null for other labels, and for a number that is no amount and whose sum needs no warning. */
  static @Nullable Sums of(FinishedTraining training, List<ScoredPrediction> answers)
      throws IOException {
    if (!(training.job().layout().target() instanceof RegressionTarget target)) {
      return null;
    }
    SumMeasurement measurement = new SumMeasurement(target);
    training.labels().forEachNumber(measurement::add, training.cancelCheck());
    return measurement.sums(
        answers.stream().map(NumberPrediction.class::cast).toList(),
        target.deviance().isPresent() && training.scorer().beatsChance(answers),
        training.labels().leftOut());
  }

  void add(double label) {
    double learned = target.loss().clipLabel(label);
    items++;
    zeros += label == 0 ? 1 : 0;
    outliers += learned == label ? 0 : 1;
    total += label;
    learnedTotal += learned;
    learnedSize += Math.abs(learned);
  }

  @Nullable Sums sums(List<NumberPrediction> heldOut, boolean beatsGuessing, long leftOut) {
    SampleMean error = SampleMean.of(heldOut.stream().mapToDouble(item -> item.predicted() - learned(item)));
    double size = heldOut.stream().mapToDouble(item -> Math.abs(learned(item))).average().orElse(0);
    double sum = learnedTotal + error.value() * (size > 0 ? learnedSize / size : items);
    Deviation deviation = deviation(sum, heldOut.size() < items && !error.isSignificantlyNonZero());
    boolean amount =
        target.biasCorrected() || !target.predictionType().equals(Sums.MEAN) || zeros >= MANY_ZEROS * items;
    if (!amount && !warns(deviation, error)) {
      return null;
    }
    return new Sums(
        target.predictionType(),
        total == 0 ? 0 : sum / total,
        beatsGuessing,
        deviation,
        Sums.LeftOut.matter(leftOut, items + leftOut)
            ? new Sums.LeftOut(leftOut, items + leftOut)
            : null);
  }

  private double learned(NumberPrediction item) {
    return target.loss().clipLabel(item.actual());
  }

  private @Nullable Deviation deviation(double sum, boolean mayBeChance) {
    if (total != 0 && !cancels() && Math.abs(sum / total - 1) <= Sums.TOLERANCE) {
      return null;
    }
    String cause = cause(sum - total, mayBeChance);
    // That they are typical values is the cause, and the verdict says so anyway.
    return target.predictionType().equals(Sums.TYPICAL) && !cause.equals(Deviation.OUTLIERS)
        ? null
        : new Deviation(sum, total, cause, outliers);
  }

  /**
   * Outliers are the cause if they explain half of the difference, and are large among all amounts.
   */
  private String cause(double off, boolean mayBeChance) {
    double ofOutliers = learnedTotal - total;
    if (ofOutliers / off >= 0.5
        && (!cancels() || Math.abs(ofOutliers) > Sums.TOLERANCE * learnedSize)) {
      return Deviation.OUTLIERS;
    }
    if (cancels()) {
      return Deviation.CANCELLING;
    }
    return mayBeChance ? Deviation.CHANCE : Deviation.BIAS;
  }

  private boolean cancels() {
    return Math.abs(total) < CANCELLED * learnedSize;
  }

  /** Nobody adds up temperatures, so only a difference beyond noise is worth a sentence there. */
  private static boolean warns(@Nullable Deviation deviation, SampleMean error) {
    return deviation != null
        && (deviation.cause().equals(Deviation.OUTLIERS)
            || (deviation.cause().equals(Deviation.BIAS) && error.isSignificantlyNonZero()));
  }
}
