package io.trainyard.node.script.diagnosis;

import static io.trainyard.engine.diagnosis.Thresholds.LEARNED;
import static io.trainyard.engine.diagnosis.Thresholds.rounded;

import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.script.ScriptClues;
import io.trainyard.contract.script.ScriptClues.Decay;
import io.trainyard.contract.script.ScriptClues.Loss;
import io.trainyard.contract.script.ScriptClues.Schedule;
import io.trainyard.node.script.diagnosis.ScriptEvidence.Clue;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The quiet mistakes in how a script sets up its model, loss, optimizer and scheduler. */
record SetupRules(ScriptEvidence evidence, LossLevel level) {
  /** By then a second optimizer has stepped, and a layer that starts at 0 has left it. */
  private static final int MIN_STEPS = 8;

  /** Fewer targets may be outliers, or noise around a bound. */
  private static final double MANY_TARGETS = 0.2;

  /** Near a minimum, any decay balances the gradient, so it must be unusually strong, too. */
  private static final double STRONG_DECAY = 0.01;

  private static final double STRONG_DECOUPLED_DECAY = 2;
  private static final double OUTWEIGHING = 0.5;
  private static final double SHRUNK = 0.7;

  /** The text of a layer that drops at least 85 % of its units. */
  private static final Pattern STRONG_DROPOUT =
      Pattern.compile("\\w*Dropout\\w*\\(p=(0\\.(?:8[5-9]|9)\\d*|1(?:\\.0)?)[,)]");

  Optional<Finding> misfitLoss() {
    return loss(it -> it.broadcast() > 1)
        .map(it ->
            it.found(
                FindingCode.SCRIPT_LOSS_BROADCASTS, it.value().place(), it.value().broadcast()))
        .or(() ->
            loss(Loss::rectified)
                .map(it -> it.found(FindingCode.SCRIPT_RELU_ON_LOGITS, it.value().place())))
        .or(() ->
            loss(it -> it.unreachable() >= MANY_TARGETS)
                .map(it ->
                    it.found(
                        FindingCode.SCRIPT_TARGETS_UNREACHABLE,
                        it.value().place(),
                        String.valueOf(it.value().bound()),
                        Math.round(100 * it.value().unreachable()))))
        .or(() ->
            loss(Loss::copiesInput)
                .map(it -> it.found(FindingCode.SCRIPT_TARGETS_ARE_INPUTS, it.value().place())));
  }

  private Optional<Clue<Loss>> loss(Predicate<Loss> shows) {
    return evidence.confirmedClue(ScriptClues::loss, shows).filter(SetupRules::isLate);
  }

  private static boolean isLate(Clue<?> clue) {
    return clue.measured().iteration() >= MIN_STEPS;
  }

  Optional<Finding> unlistedLayers() {
    return evidence
        .confirmedClue(ScriptClues::unlisted, any -> true)
        .filter(SetupRules::isLate)
        .map(it ->
            it.found(
                FindingCode.SCRIPT_LAYERS_UNLISTED, it.value().place(), it.value().attribute()));
  }

  /** Layers behind one that starts at 0 stay equal until it has grown, so the loss must be high. */
  Optional<Finding> equalUnits() {
    return evidence
        .confirmedClue(ScriptClues::equalUnits, any -> true)
        .filter(it -> isLate(it) && level.staysAbove(LEARNED))
        .map(it -> it.measured().found(FindingCode.SCRIPT_UNITS_EQUAL, it.value()));
  }

  Optional<Finding> strongDropout() {
    return evidence.layers().stream()
        .filter(any -> level.staysAbove(LEARNED))
        .flatMap(layer -> {
          Matcher text = STRONG_DROPOUT.matcher(layer.text());
          return evidence
              .confirmed(it -> text.lookingAt() && it.layer(layer.name()).isPresent())
              .map(it ->
                  it.found(
                      FindingCode.SCRIPT_DROPOUT_TOO_STRONG,
                      layer.name(),
                      Math.round(100 * Double.parseDouble(text.group(1)))))
              .stream();
        })
        .findFirst();
  }

  /** A scheduler that counts iterations ends with the training, and not at half of it. */
  Optional<Finding> hastyScheduler() {
    List<Clue<Schedule>> seen = evidence.clues(ScriptClues::schedule);
    return evidence
        .confirmedClue(ScriptClues::schedule, it -> it.span() > 0)
        .filter(it -> isLate(it) && it.value().steps() >= 2.0 * it.value().span())
        .filter(it -> {
          Clue<Schedule> before = seen.get(seen.size() - 2);
          long steps = it.measured().iteration() - before.measured().iteration();
          return it.value().steps() - before.value().steps() >= steps && !evidence.hasOneBatch();
        })
        .map(it ->
            it.found(
                FindingCode.SCRIPT_SCHEDULER_TOO_FAST,
                it.value().place(),
                it.value().scheduler(),
                it.value().steps(),
                it.value().span()));
  }

  /** Once the weights are small, the noise of the gradient hides the pull that has shrunk them. */
  Optional<Finding> strongDecay() {
    Optional<Clue<Decay>> shrunk =
        evidence.confirmedClue(
            ScriptClues::decay,
            it ->
                it.size() <= SHRUNK
                    && Double.isFinite(it.rate() + it.size())
                    && it.rate() >= (it.coupled() ? STRONG_DECAY : STRONG_DECOUPLED_DECAY));
    boolean outweighs =
        evidence.clues(ScriptClues::decay).stream()
            .anyMatch(it -> it.value().share() >= OUTWEIGHING);
    return shrunk
        .filter(it -> outweighs && !(level.share() < LEARNED))
        .map(it ->
            it.measured()
                .found(
                    FindingCode.SCRIPT_DECAY_TOO_STRONG,
                    rounded(it.value().rate()),
                    Math.round(100 * it.value().size()),
                    it.value().coupled() ? 0 : 1));
  }
}
