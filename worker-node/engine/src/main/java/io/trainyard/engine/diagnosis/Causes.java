package io.trainyard.engine.diagnosis;

import static io.trainyard.engine.diagnosis.Thresholds.LARGE_STEP;
import static io.trainyard.engine.diagnosis.Thresholds.LEARNED;
import static io.trainyard.engine.diagnosis.Thresholds.MOSTLY_DEAD;
import static io.trainyard.engine.diagnosis.Thresholds.PARTLY_LEARNED;
import static io.trainyard.engine.diagnosis.Thresholds.UNUSUAL_RATE;
import static io.trainyard.engine.diagnosis.Thresholds.VANISHING;
import static io.trainyard.engine.diagnosis.Thresholds.rounded;

import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.contract.internal.layers.LayerText;
import io.trainyard.contract.network.LayerStatistics;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Remedy;
import io.trainyard.engine.diagnosis.LayerEvidence.Figure;
import io.trainyard.engine.train.TrainingJob;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Stream;

/**
 * The rules for what keeps a network from fitting its training items. Each needs a training loss
 * that is still high, and evidence for its own cause. docs/decisions/0025-assessment.md explains
 * the limits.
 *
 * @param rate the learning rate that is set now, before its schedule
 * @param highestRate the highest one that the network has been trained with
 * @param length the planned iterations as a multiple of the usual ones
 * @param loss the recent training loss
 */
record Causes(
    TrainingJob job,
    double rate,
    double highestRate,
    Hyperparameters usual,
    double length,
    double loss,
    LossScale scale,
    LayerEvidence layers) {

  /** Dead units are evidence of their own, so this factor is enough to blame the rate. */
  private static final double DEADLY_RATE = 2;

  /**
   * A long run makes up for a low rate, unless rate times length stays at this share of the usual.
   * Otherwise a high loss comes from the data.
   */
  private static final double MAX_PROGRESS = 0.5;

  /** In a shorter run a higher rate is as bad, down to this share of the usual length. */
  private static final double SHORT_RUN = 0.5;

  /** Returns the findings, a cause before its consequences. */
  List<Finding> list() {
    if (scale.unlearned(loss) < LEARNED) {
      return List.of();
    }
    // Only one finding cites a sample, so that one table shows all figures that they quote.
    Optional<Finding> dead = deadUnits();
    Optional<Figure> step = layers.largestStep();
    Optional<Finding> high = rateTooHigh(step.filter(any -> dead.isEmpty()));
    if (high.isPresent() && dead.isPresent()) {
      // A lower rate does not revive dead units, so only a new run helps then.
      return List.of(high.get().withoutSteering(), dead.get());
    } else if (high.isPresent() && step.map(it -> it.value() >= LARGE_STEP).orElse(true)) {
      return List.of(high.get());
    }
    Optional<Finding> ofLayers = dead.or(this::vanishingGradients);
    return Stream.concat(
            ofLayers.stream(), rateTooLow(step.filter(any -> ofLayers.isEmpty())).stream())
        .toList();
  }

  /** A step that the table of layers shows as usual is no evidence, and is not quoted. */
  Optional<Finding> rateTooHigh(Optional<Figure> step) {
    double usualStep =
        LayerStatistics.highestUsualUpdate(job.hyperparameters(), job.layout().model());
    Optional<Figure> quoted = step.filter(it -> it.value() > usualStep);
    return rate >= UNUSUAL_RATE * usual.learningRate()
        ? Optional.of(ofRate(FindingCode.LEARNING_RATE_TOO_HIGH, quoted, ratio -> 100 * ratio))
        : Optional.empty();
  }

  private Optional<Finding> rateTooLow(Optional<Figure> step) {
    boolean low =
        length * rate <= MAX_PROGRESS * usual.learningRate()
            && UNUSUAL_RATE * rate * Math.max(SHORT_RUN, Math.min(1, length))
                <= usual.learningRate();
    Optional<Figure> quoted =
        step.filter(it -> it.value() > 0 && it.value() < LayerStatistics.LOWEST_USUAL_UPDATE);
    return low && scale.unlearned(loss) >= PARTLY_LEARNED
        ? Optional.of(ofRate(FindingCode.LEARNING_RATE_TOO_LOW, quoted, ratio -> 1 / ratio))
        : Optional.empty();
  }

  private Finding ofRate(FindingCode code, Optional<Figure> step, DoubleUnaryOperator size) {
    return code.with(
        steerToUsualRate(),
        rate,
        usual.learningRate(),
        step.map(Figure::layer).orElse(""),
        step.map(it -> rounded(size.applyAsDouble(it.value()))).orElse(0.0),
        scale.percentOfGuessing(loss),
        step.map(Figure::iteration).orElse(0),
        step.map(it -> rounded(it.value())).orElse(0.0));
  }

  private Remedy steerToUsualRate() {
    return Remedy.steer(Map.of(HyperparameterCatalog.LEARNING_RATE.key(), usual.learningRate()));
  }

  private Optional<Finding> deadUnits() {
    return layers
        .mostDead()
        .filter(dead -> dead.value() >= MOSTLY_DEAD && scale.unlearned(loss) >= PARTLY_LEARNED)
        .flatMap(this::deadUnits);
  }

  /** With the usual settings, units die because the data have nothing to learn. */
  private Optional<Finding> deadUnits(Figure dead) {
    BiFunction<Remedy, Integer, Optional<Finding>> finding =
        (remedy, kind) ->
            Optional.of(
                FindingCode.DEAD_UNITS.with(
                    remedy,
                    dead.layer(),
                    (int) Math.round(100 * dead.value()),
                    kind,
                    dead.iteration()));
    List<LayerSpec> wider = LayerRepairs.widened(hidden());
    if (highestRate > DEADLY_RATE * usual.learningRate()) {
      return finding.apply(steerToUsualRate().withoutSteering(), 0);
    } else if (wider.equals(hidden()) && decay(job.hyperparameters()) > decay(usual)) {
      return finding.apply(
          Remedy.cloneWith(Map.of(HyperparameterCatalog.WEIGHT_DECAY.key(), decay(usual))), 2);
    }
    return job.layout().hasOwnLayers() || !wider.equals(hidden())
        ? finding.apply(cloneWith(LayerRepairs.normalised(wider)), 1)
        : Optional.empty();
  }

  private double decay(Hyperparameters settings) {
    return settings.get(HyperparameterCatalog.WEIGHT_DECAY, job.layout().model());
  }

  /**
   * Trainyard's usual layers and the adapters of an encoder have gradients of unlike sizes by
   * design.
   */
  private Optional<Finding> vanishingGradients() {
    List<LayerSpec> relu = LayerRepairs.withRelu(hidden());
    boolean saturates = !relu.equals(hidden());
    return layers
        .typicalShrinkage()
        .filter(found -> found.factor() >= VANISHING && job.layout().hasOwnLayers())
        .map(found ->
            FindingCode.VANISHING_GRADIENTS.with(
                cloneWith(saturates ? relu : LayerRepairs.normalised(hidden())),
                found.first(),
                found.last(),
                rounded(found.factor()),
                saturates ? 0 : 1,
                Math.toIntExact(found.iteration())));
  }

  private List<LayerSpec> hidden() {
    return job.layout().description().hiddenLayers();
  }

  /** Gives no remedy that would change nothing, or that the master would refuse. */
  private Remedy cloneWith(List<LayerSpec> repaired) {
    return repaired.equals(hidden())
            || repaired.size() > LayerText.MAX_LAYERS
            || job.hyperparameters().fineTunes()
        ? Remedy.none()
        : Remedy.cloneWith(Map.of(LayerText.KEY, LayerText.of(repaired)));
  }
}
