package io.trainyard.node.script.diagnosis;

import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.node.script.diagnosis.ScriptEvidence.Measurement;
import java.util.Objects;
import java.util.Optional;

/** The mistakes in a training loop that {@code watch} sees directly, whatever the loss does. */
record LoopRules(ScriptEvidence evidence) {
  /** A gradient scaler skips fewer steps at its start, and a trial has fewer passes. */
  private static final int MIN_PASSES = 20;

  /** Hardly any script accumulates the gradients of so many batches. */
  private static final int MAX_ACCUMULATED = 1000;

  /** Returns the mistake that keeps all weights from learning, and so explains everything else. */
  Optional<Finding> standstill() {
    return evidence
        .confirmed(
            it -> it.step().stepped() && it.step().backwardPasses() == 0 && hasNoGradient(it))
        .or(() ->
            evidence
                .latest()
                .filter(it ->
                    isWithoutStep(it)
                        && it.step().backwardPasses() == 0
                        && it.step().forwardPasses() >= MIN_PASSES))
        .map(it -> it.found(FindingCode.SCRIPT_NO_BACKWARD))
        .or(this::noStep)
        .or(() ->
            evidence
                .confirmed(it -> it.step().gradientsLost())
                .map(it -> it.found(FindingCode.SCRIPT_GRADIENTS_LOST)));
  }

  private static boolean hasNoGradient(Measurement measured) {
    return measured.sample().layers().stream()
        .allMatch(it -> it.gradient() == null || it.gradient() == 0);
  }

  /** A script may change the weights by itself, without an optimizer. */
  private static boolean isWithoutStep(Measurement measured) {
    return !measured.step().stepped() && !measured.changesWeights();
  }

  private Optional<Finding> noStep() {
    return evidence
        .latest()
        .filter(LoopRules::isWithoutStep)
        .filter(it ->
            it.step().freshPasses() >= MIN_PASSES
                || it.step().backwardPasses() >= MAX_ACCUMULATED
                || (evidence.ended() && it.iteration() >= MIN_PASSES))
        .map(it ->
            it.found(
                FindingCode.SCRIPT_NO_STEP,
                evidence.measurements().stream()
                    .filter(LoopRules::isWithoutStep)
                    .mapToLong(each -> each.step().backwardPasses())
                    .sum()));
  }

  /** An optimizer that has none of the parameters cannot clear their gradients either. */
  Optional<Finding> noZeroGrad() {
    return evidence
        .confirmed(it ->
            it.step().backwardPasses() > 0
                && it.step().freshPasses() == 0
                && it.step().stepped()
                && it.changesWeights())
        .map(it -> it.found(FindingCode.SCRIPT_NO_ZERO_GRAD));
  }

  Optional<Finding> outputMisfitsLoss() {
    return evidence
        .confirmed(it -> misfit(it).isPresent())
        .flatMap(
            it -> misfit(it).map(kind -> it.found(FindingCode.SCRIPT_OUTPUT_MISFITS_LOSS, kind)));
  }

  private static Optional<Integer> misfit(Measurement measured) {
    return Optional.ofNullable(measured.step().output())
        .map(output ->
            switch (output.function() + " " + output.loss()) {
              case "softmax cross_entropy" -> 0;
              case "sigmoid cross_entropy" -> 1;
              case "sigmoid binary_cross_entropy" -> 2;
              default -> Objects.equals(output.logProbabilities(), false) ? 3 : -1;
            })
        .filter(kind -> kind >= 0);
  }

  Optional<Finding> evalMode() {
    return evidence
        .confirmed(it -> it.step().evaluating() != null)
        .map(it ->
            it.found(FindingCode.SCRIPT_EVAL_MODE, Objects.requireNonNull(it.step().evaluating())));
  }
}
