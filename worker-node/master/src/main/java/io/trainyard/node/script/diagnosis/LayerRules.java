package io.trainyard.node.script.diagnosis;

import static io.trainyard.engine.diagnosis.Thresholds.MOSTLY_DEAD;
import static io.trainyard.engine.diagnosis.Thresholds.PARTLY_LEARNED;
import static io.trainyard.engine.diagnosis.Thresholds.VANISHING;
import static io.trainyard.engine.diagnosis.Thresholds.rounded;

import io.trainyard.contract.model.LayerView;
import io.trainyard.contract.network.LayerStatistics;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.script.ScriptStep;
import io.trainyard.contract.script.ScriptStep.IdleLayer;
import io.trainyard.engine.diagnosis.LayerEvidence;
import io.trainyard.node.script.diagnosis.ScriptEvidence.Measurement;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The causes that lie in single layers of a script's network, or in its inputs. */
record LayerRules(ScriptEvidence evidence, LossLevel level, LayerEvidence figures) {
  /** PyTorch's initial weights expect inputs of about 1. Pixels up to 255 have 80 or more. */
  private static final double LARGE_INPUT = 20;

  /** The factor between layers that is harmless in no network, whatever its activations. */
  private static final double VANISHED = 1000;

  /** So many saturating activations explain a smaller factor. */
  private static final int MANY_SATURATING = 3;

  /** A second optimizer is unknown until its first step, which a GAN takes only now and then. */
  private static final int ALL_HAVE_STEPPED = 20;

  private static final Set<String> SATURATING = Set.of("sigmoid", "tanh");
  private static final Set<String> COMPARABLE = Set.of("dense", "conv", "output");

  private static final Map<String, FindingCode> IDLE =
      Map.of(
          "frozen", FindingCode.SCRIPT_LAYER_FROZEN,
          "not_in_optimizer", FindingCode.SCRIPT_LAYER_NOT_IN_OPTIMIZER,
          "no_gradient", FindingCode.SCRIPT_LAYER_DETACHED);

  /**
   * The gradients of embeddings and normalisations have other sizes by design, and a layer that
   * stands still says nothing about the rate.
   */
  static LayerEvidence figures(ScriptEvidence evidence) {
    Set<String> comparable =
        evidence.layers().stream()
            .filter(it -> COMPARABLE.contains(it.kind()))
            .map(LayerView::name)
            .collect(Collectors.toSet());
    LayerEvidence figures = new LayerEvidence();
    for (Measurement measured : evidence.measurements()) {
      figures.add(
          new NetworkSample(
              Math.min(Integer.MAX_VALUE, measured.iteration()),
              measured.sample().layers().stream()
                  .map(it ->
                      new LayerStatistics(
                          it.layer(),
                          comparable.contains(it.layer()) ? finite(it.gradient()) : null,
                          it.gradient() == null ? null : finite(it.updateRatio()),
                          null,
                          null,
                          finite(it.deadShare()),
                          null))
                  .toList()));
    }
    return figures;
  }

  private static @Nullable Double finite(@Nullable Double figure) {
    return figure != null && Double.isFinite(figure) ? figure : null;
  }

  /** Fine-tuning keeps layers fixed on purpose, but not those that have never been trained. */
  Optional<Finding> untrainedLayer() {
    return idle(IdleLayer::initialWeights).filter(it -> it.citedIteration() >= ALL_HAVE_STEPPED);
  }

  Optional<Finding> idleLayerOfStuckNetwork() {
    return level.staysAbove(LossLevel.STUCK) ? idle(any -> true) : Optional.empty();
  }

  private Optional<Finding> idle(Predicate<IdleLayer> suspect) {
    return evidence
        .confirmed(it -> it.step().stepped())
        .flatMap(latest -> {
          List<IdleLayer> idle =
              latest.step().idle().stream()
                  .filter(it -> suspect.test(it) && IDLE.containsKey(it.reason()))
                  .filter(it -> evidence.recent().stream().allMatch(each -> isIdleInUse(each, it)))
                  .toList();
          return idle.stream()
              .findFirst()
              .map(first ->
                  latest.found(
                      Objects.requireNonNull(IDLE.get(first.reason())),
                      first.layer(),
                      idle.stream().filter(it -> it.reason().equals(first.reason())).count() - 1,
                      first.initialWeights() ? 1 : 0));
        });
  }

  /** A spare head is never called. Of a compiled model, no call is known. */
  private static boolean isIdleInUse(Measurement measured, IdleLayer idle) {
    boolean callsUnknown =
        measured.step().forwardPasses() == 0 && !idle.reason().equals("no_gradient");
    return measured.step().idle().contains(idle)
        && measured
            .layer(idle.layer())
            .filter(it -> it.updateRatio() == null || it.updateRatio() == 0)
            .filter(it -> callsUnknown || it.activationDeviation() != null)
            .isPresent();
  }

  /** After the first such batch all weights are NaN, so the first one counts. */
  Optional<Finding> inputsNotFinite() {
    return evidence.measurements().stream()
        .flatMap(it ->
            Stream.ofNullable(it.step().input())
                .filter(input -> !Double.isFinite(input.mean()))
                .map(input -> it.found(FindingCode.SCRIPT_INPUTS_NOT_FINITE, input.layer())))
        .findFirst();
  }

  Optional<Finding> unscaledInputs() {
    return evidence
        .confirmed(it -> isUnscaled(it.step().input()))
        .map(it -> {
          ScriptStep.Input input = Objects.requireNonNull(it.step().input());
          return it.found(
              FindingCode.SCRIPT_INPUTS_UNSCALED,
              input.layer(),
              rounded(input.mean()),
              rounded(input.deviation()));
        });
  }

  /** A normalisation in or right after the first layer takes the scale away. */
  private boolean isUnscaled(ScriptStep.@Nullable Input input) {
    double size = input == null ? 0 : Math.hypot(input.mean(), input.deviation());
    return input != null
        && Double.isFinite(size)
        && size >= LARGE_INPUT
        && evidence.layers().stream()
            .dropWhile(it -> !it.name().equals(input.layer()))
            .limit(2)
            .noneMatch(it -> it.kind().contains("norm"));
  }

  Optional<Finding> deadUnits() {
    return figures
        .mostDead()
        .filter(dead -> dead.value() >= MOSTLY_DEAD && level.staysAbove(PARTLY_LEARNED))
        .flatMap(dead ->
            evidence
                .confirmed(it ->
                    it.layer(dead.layer()).map(LayerStatistics::deadShare).orElse(0.0)
                        >= MOSTLY_DEAD)
                .map(it ->
                    it.found(
                        FindingCode.SCRIPT_DEAD_UNITS,
                        dead.layer(),
                        (int) Math.round(100 * dead.value()))));
  }

  /** The layers of any network can have unlike gradients, so the loss must show harm. */
  Optional<Finding> vanishingGradients() {
    boolean saturates =
        evidence.layers().stream().filter(it -> SATURATING.contains(it.kind())).count()
            >= MANY_SATURATING;
    return figures
        .typicalShrinkage()
        .filter(it -> it.factor() >= VANISHING && Double.isFinite(it.factor()))
        .filter(it ->
            level.staysAbove(
                saturates || it.factor() >= VANISHED ? PARTLY_LEARNED : LossLevel.STUCK))
        .map(it ->
            FindingCode.SCRIPT_VANISHING_GRADIENTS.with(
                Remedy.none(), it.iteration(), it.first(), it.last(), rounded(it.factor())));
  }
}
