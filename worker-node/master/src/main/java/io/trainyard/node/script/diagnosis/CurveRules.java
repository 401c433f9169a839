package io.trainyard.node.script.diagnosis;

import static io.trainyard.engine.diagnosis.Thresholds.HARMFUL_GAP;
import static io.trainyard.engine.diagnosis.Thresholds.LASTING_EPOCHS;
import static io.trainyard.engine.diagnosis.Thresholds.MEMORISED;
import static io.trainyard.engine.diagnosis.Thresholds.rounded;

import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.telemetry.RunSeries;
import io.trainyard.contract.telemetry.RunSeries.Curve;
import io.trainyard.engine.diagnosis.LayerEvidence;
import io.trainyard.engine.diagnosis.ValidationLossCurve;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The rules that need only the logged training loss, which has at least one value. */
record CurveRules(Curve curve) {
  /** The start and the end are medians of a tenth of the values, but the start of few. */
  private static final int PARTS = 10;

  private static final int MAX_FIRST_VALUES = 3;

  /** With fewer values, the first one may be the mean of most that there was to learn. */
  private static final int MIN_VALUES = 5;

  /** The first batches of a trained model can be easy by chance, but not by this factor. */
  private static final double EXPLODED = 5;

  /** A rise of a tiny validation loss is harmless below this share of the first training loss. */
  private static final double HARMFUL_RISE = 0.1;

  /**
   * A mean validation loss has at some time been below this multiple of the first training loss.
   */
  private static final double SAME_SCALE = 2;

  static Optional<CurveRules> of(RunSeries series) {
    return series.curve(series.loss()).filter(it -> !it.values().isEmpty()).map(CurveRules::new);
  }

  /** The steps since the first value, as a resumed script does not start at 0. */
  long steps() {
    return curve.steps().get(size() - 1) - curve.steps().get(0);
  }

  /** Whether its first step lies ten of its usual distances after 0, as after a checkpoint. */
  boolean beginsLate() {
    return curve.steps().get(0) > (double) PARTS * Math.max(1, steps()) / Math.max(1, size() - 1);
  }

  /** Returns NaN for a loss that can be negative, which has no known best value. */
  double share() {
    return size() >= MIN_VALUES && first() > 0 && recent() >= 0 ? recent() / first() : Double.NaN;
  }

  /** In half precision a single batch can overflow, and the training goes on. */
  Optional<Finding> notFinite(boolean ended) {
    int since = size();
    while (since > 0 && !Double.isFinite(curve.values().get(since - 1))) {
      since--;
    }
    return !Double.isFinite(curve.last()) && size() - since >= (ended ? 1 : 2)
        ? Optional.of(
            FindingCode.SCRIPT_LOSS_NOT_FINITE.with(
                Remedy.none(), name(), curve.steps().get(since)))
        : Optional.empty();
  }

  Optional<Finding> exploded() {
    // The losses of single small batches differ by more than that factor.
    double noisy = curve.values().stream().limit(MAX_FIRST_VALUES).reduce(0.0, Math::max);
    return share() >= EXPLODED && (recent() >= EXPLODED * noisy || share() >= EXPLODED * EXPLODED)
        ? Optional.of(
            FindingCode.SCRIPT_LOSS_EXPLODES.with(
                Remedy.none(), name(), rounded(first()), rounded(recent())))
        : Optional.empty();
  }

  Optional<Finding> overfitting(Curve validation) {
    ValidationLossCurve losses = new ValidationLossCurve();
    IntStream.range(0, validation.values().size())
        .filter(i -> Double.isFinite(validation.values().get(i)))
        .forEach(i -> losses.add(i + 1, validation.values().get(i)));
    int epochs = Math.max(LASTING_EPOCHS, losses.recentEpochs());
    double lasting = losses.lowestOfLast(epochs);
    boolean rose = losses.staysRisen(epochs) && lasting - losses.lowest() >= HARMFUL_RISE * first();
    // A validation loss that is a sum over batches has a gap, too, but is on another scale.
    boolean gap =
        lasting - recent() >= HARMFUL_GAP * first() && losses.lowest() <= SAME_SCALE * first();
    return share() < MEMORISED && lasting > 0 && recent() < MEMORISED * lasting && (rose || gap)
        ? Optional.of(
            FindingCode.SCRIPT_OVERFITTING.with(
                Remedy.none(),
                validation.steps().get(losses.bestEpoch() - 1),
                rounded(losses.lowest()),
                rounded(losses.last()),
                rounded(recent())))
        : Optional.empty();
  }

  private double first() {
    return median(
        curve.values().subList(0, Math.max(1, Math.min(MAX_FIRST_VALUES, size() / PARTS))));
  }

  private double recent() {
    return median(curve.values().subList(size() - Math.max(1, size() / PARTS), size()));
  }

  private static double median(List<Double> values) {
    return LayerEvidence.median(values.stream().filter(Double::isFinite).toList(), it -> it)
        .orElse(Double.NaN);
  }

  private int size() {
    return curve.values().size();
  }

  /** The window would mark a layer that has the bare name. */
  private String name() {
    return '"' + curve.name() + '"';
  }
}
