package io.trainyard.engine.assessment;

import io.trainyard.contract.score.Sums;
import io.trainyard.contract.score.Sums.Deviation;
import io.trainyard.engine.targets.RegressionTarget;
import io.trainyard.engine.targets.SampleMean;
import io.trainyard.engine.targets.ScoredPrediction;
import io.trainyard.engine.targets.ScoredPrediction.NumberPrediction;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Measures whether the predictions of a regression add up to the total of the labels. The held-out
 * predictions give the bias against the clipped labels, and all labels give what outliers add to
 * it. So a huge amount counts once, whichever split it is in. It is not thread-safe.
 */
final class SumMeasurement {
  /** A total below this fraction of the sum of absolute values is mostly noise. */
  private static final double MIN_NET_FRACTION = 0.2;

  /** A label with this fraction of zeros counts as an amount, whatever its other values are. */
  private static final double MIN_ZERO_FRACTION = 0.2;

  private final RegressionTarget target;
  private long items;
  private long zeros;
  private long outliers;
  private double total;
  private double clippedTotal;
  private double clippedAbsoluteTotal;

  SumMeasurement(RegressionTarget target) {
    this.target = target;
  }

  /**
   * Returns null unless the task is a regression whose label is an amount or whose total needs a
   * warning.
   */
  static @Nullable Sums of(FinishedTraining training, List<ScoredPrediction> predictions)
      throws IOException {
    if (training.provenance().label().numberScale().isEmpty()) {
      return null;
    }
    RegressionTarget target = training.provenance().regressionTarget();
    SumMeasurement measurement = new SumMeasurement(target);
    training.labels().forEachNumber(measurement::add, training.cancelCheck());
    return measurement.sums(
        predictions.stream().map(NumberPrediction.class::cast).toList(),
        target.deviance().isPresent() && training.scorer().beatsChance(predictions),
        training.labels().leftOut());
  }

  void add(double label) {
    double clipped = target.loss().clipLabel(label);
    items++;
    zeros += label == 0 ? 1 : 0;
    outliers += clipped == label ? 0 : 1;
    total += label;
    clippedTotal += clipped;
    clippedAbsoluteTotal += Math.abs(clipped);
  }

  @Nullable Sums sums(List<NumberPrediction> heldOut, boolean beatsBaseline, long leftOut) {
    SampleMean bias =
        SampleMean.of(heldOut.stream().mapToDouble(item -> item.predicted() - clippedLabel(item)));
    double meanMagnitude =
        heldOut.stream().mapToDouble(item -> Math.abs(clippedLabel(item))).average().orElse(0);
    double predictedTotal =
        clippedTotal
            + bias.value() * (meanMagnitude > 0 ? clippedAbsoluteTotal / meanMagnitude : items);
    Deviation deviation =
        deviation(predictedTotal, heldOut.size() < items && !bias.isSignificantlyNonZero());
    boolean isAmount =
        target.biasCorrected()
            || !target.predictionType().equals(Sums.MEAN)
            || zeros >= MIN_ZERO_FRACTION * items;
    if (!isAmount && !warns(deviation, bias)) {
      return null;
    }
    return new Sums(
        target.predictionType(),
        total == 0 ? 0 : predictedTotal / total,
        beatsBaseline,
        deviation,
        Sums.LeftOut.matter(leftOut, items + leftOut)
            ? new Sums.LeftOut(leftOut, items + leftOut)
            : null);
  }

  private double clippedLabel(NumberPrediction item) {
    return target.loss().clipLabel(item.actual());
  }

  private @Nullable Deviation deviation(double predictedTotal, boolean mayBeChance) {
    if (total != 0 && !cancels() && Math.abs(predictedTotal / total - 1) <= Sums.TOLERANCE) {
      return null;
    }
    String cause = cause(predictedTotal - total, mayBeChance);
    // Typical values are expected to miss the total, and the verdict already says so.
    return target.predictionType().equals(Sums.TYPICAL) && !cause.equals(Deviation.OUTLIERS)
        ? null
        : new Deviation(predictedTotal, total, cause, outliers);
  }

  /**
   * Outliers are the cause if they explain half of the difference and are large compared with all
   * amounts.
   */
  private String cause(double difference, boolean mayBeChance) {
    double outlierDifference = clippedTotal - total;
    if (outlierDifference / difference >= 0.5
        && (!cancels() || Math.abs(outlierDifference) > Sums.TOLERANCE * clippedAbsoluteTotal)) {
      return Deviation.OUTLIERS;
    }
    if (cancels()) {
      return Deviation.CANCELLING;
    }
    return mayBeChance ? Deviation.CHANCE : Deviation.BIAS;
  }

  private boolean cancels() {
    return Math.abs(total) < MIN_NET_FRACTION * clippedAbsoluteTotal;
  }

  /**
   * A label such as a temperature is never added up, so only a significant difference gets a
   * warning.
   */
  private static boolean warns(@Nullable Deviation deviation, SampleMean bias) {
    return deviation != null
        && (deviation.cause().equals(Deviation.OUTLIERS)
            || (deviation.cause().equals(Deviation.BIAS) && bias.isSignificantlyNonZero()));
  }
}
