package io.trainyard.node.script.diagnosis;

import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Remedy;
import io.trainyard.engine.diagnosis.LayerEvidence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Names what keeps the network of a script from learning. docs/decisions/0054-scripts.md has the
 * rules.
 */
public final class ScriptDiagnosis {
  private static final double FALLING = 0.8;
  private static final int LONG_TRAINING = 1000;

  private final ScriptEvidence evidence;
  private final Optional<CurveRules> curve;
  private final LossLevel level;
  private final LoopRules loop;
  private final LayerRules layers;
  private final RateRules rate;
  private final DataRules data;
  private final SetupRules setup;

  private ScriptDiagnosis(ScriptEvidence evidence) {
    LayerEvidence figures = LayerRules.figures(evidence);
    this.evidence = evidence;
    this.curve = CurveRules.of(evidence.series());
    this.level = LossLevel.of(evidence, curve);
    this.loop = new LoopRules(evidence);
    this.layers = new LayerRules(evidence, level, figures);
    this.rate = new RateRules(evidence, level, figures);
    this.data = new DataRules(evidence);
    this.setup = new SetupRules(evidence, level);
  }

  /** Returns the cause first. */
  public static List<Finding> of(ScriptEvidence evidence) {
    return new ScriptDiagnosis(evidence).findings();
  }

  private List<Finding> findings() {
    Optional<Finding> standstill = loop.standstill();
    if (standstill.isPresent()) {
      return List.of(standstill.get());
    }
    Optional<Finding> diverged =
        curve.flatMap(it ->
            it.notFinite(evidence.ended())
                .or(() -> it.exploded().filter(any -> !evidence.hasMovingTargets())));
    Optional<Finding> dead = layers.deadUnits();
    // A mistake that is seen directly also distorts the steps, so no rate is blamed beside it.
    Optional<Finding> seen =
        loop.noZeroGrad()
            .or(layers::inputsNotFinite)
            .or(loop::outputMisfitsLoss)
            .or(setup::misfitLoss)
            .or(data::sortedData)
            .or(layers::unscaledInputs)
            .or(setup::strongDecay)
            .or(setup::equalUnits);
    Optional<Finding> untrained = setup.unlistedLayers().or(layers::untrainedLayer);
    Optional<Finding> cause = seen.or(() -> rate.tooHigh(diverged.isPresent() || dead.isPresent()));
    List<Finding> found = new ArrayList<>();
    // Such a mistake can kill units, and their remedy would lead away from it.
    Optional<Finding> deadAnyway = dead.filter(any -> seen.isEmpty());
    Stream.of(cause, untrained, setup.hastyScheduler(), diverged, deadAnyway)
        .flatMap(Optional::stream)
        .forEach(found::add);
    Optional<Finding> evalMode = loop.evalMode();
    List<Finding> validation =
        Stream.of(data.validationScale(), data.validationMode()).flatMap(Optional::stream).toList();
    if (found.isEmpty()) {
      slowLearning()
          .or(() -> overfitting().filter(any -> validation.isEmpty()))
          .or(() -> notLearning().filter(any -> evalMode.isEmpty()))
          .ifPresent(found::add);
    }
    evalMode.ifPresent(found::add);
    found.addAll(validation);
    return found.stream().limit(Finding.MAX_PER_RUN).toList();
  }

  private Optional<Finding> slowLearning() {
    return rate.decayed()
        .or(setup::strongDropout)
        .or(layers::vanishingGradients)
        .or(rate::tooLow)
        .or(layers::idleLayerOfStuckNetwork);
  }

  private Optional<Finding> overfitting() {
    return evidence
        .series()
        .curve(evidence.series().validationLoss())
        .filter(it -> !it.values().isEmpty())
        .flatMap(validation -> curve.flatMap(it -> it.overfitting(validation)));
  }

  private Optional<Finding> notLearning() {
    // A language model needs many steps to get from its first loss to that of guessing.
    boolean falls =
        curve.filter(it -> it.share() < FALLING && it.steps() < LONG_TRAINING).isPresent();
    return level.staysAbove(LossLevel.STUCK) && !rate.isWarmingUp() && !falls
        ? Optional.of(
            FindingCode.SCRIPT_NOT_LEARNING.with(
                Remedy.none(),
                Math.round(100 * level.share()),
                level.ofGuessing() ? 1 : 0,
                evidence.measurements().isEmpty() ? 0 : 1))
        : Optional.empty();
  }
}
