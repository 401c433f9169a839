package io.trainyard.node.script.diagnosis;

import static io.trainyard.engine.diagnosis.Thresholds.SETTLING_ITERATIONS;

import io.trainyard.contract.script.ScriptClues;
import io.trainyard.node.script.diagnosis.ScriptEvidence.Measurement;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * How much a script has still to learn.
 *
 * @param share its recent training loss, divided by that of guessing if {@code watch} knows it, and
 *     else by its first one; NaN if neither tells, or if the run has no loss that must fall
 * @param settled whether it has trained for long enough that a high loss means something
 */
record LossLevel(double share, boolean ofGuessing, boolean settled) {
  /** Above this share the network is poor, though a hard task can be the reason. */
  static final double POOR = 0.6;

  /** Above this share, noise between batches can explain what it seems to have learned. */
  static final double STUCK = 0.9;

  /** A script that has ended after fewer steps was a trial. */
  private static final int MIN_STEPS = 50;

  /** Without {@code watch}, fewer values show no trend. */
  private static final int MIN_VALUES = 10;

  static LossLevel of(ScriptEvidence evidence, Optional<CurveRules> curve) {
    // The lower one counts, because the earlier measurement may lie far back.
    OptionalDouble measured =
        evidence.recent().stream()
            .flatMap(it -> Stream.ofNullable(it.step().output()))
            .flatMap(it -> Stream.ofNullable(it.shareOfGuessing()))
            .mapToDouble(Double::doubleValue)
            .filter(Double::isFinite)
            .min();
    long logged = curve.map(CurveRules::steps).orElse(0L);
    long steps = evidence.latest().map(Measurement::iteration).orElse(logged);
    boolean enough =
        steps >= MIN_STEPS
            && (evidence.latest().isPresent()
                || curve.filter(it -> it.curve().count() >= MIN_VALUES).isPresent());
    return new LossLevel(
        curve
            .filter(any -> !evidence.hasMovingTargets())
            .map(it -> measured.orElseGet(() -> ofFirstValue(evidence, it)))
            .orElse(Double.NaN),
        measured.isPresent(),
        enough && (evidence.ended() || steps >= SETTLING_ITERATIONS));
  }

  /** The first loss of a trained model says nothing about how much there was to learn. */
  private static double ofFirstValue(ScriptEvidence evidence, CurveRules curve) {
    boolean continued =
        evidence.latest().isPresent() ? evidence.any(ScriptClues::continued) : curve.beginsLate();
    return continued
        ? Double.NaN
        : evidence.recent().stream()
            .flatMap(it -> Stream.ofNullable(it.step().clues()))
            .flatMap(it -> Stream.ofNullable(it.loss()))
            .flatMap(it -> Stream.ofNullable(it.unexplained()))
            .reduce(curve.share(), Math::min);
  }

  boolean staysAbove(double level) {
    return settled && share >= level;
  }
}
