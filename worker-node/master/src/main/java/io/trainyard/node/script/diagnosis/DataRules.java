package io.trainyard.node.script.diagnosis;

import static io.trainyard.engine.diagnosis.Thresholds.rounded;

import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.script.ScriptClues;
import io.trainyard.contract.script.ScriptClues.Labels;
import io.trainyard.contract.script.ScriptClues.Validation;
import io.trainyard.contract.script.ScriptStep.Input;
import io.trainyard.node.script.diagnosis.ScriptEvidence.Clue;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The mistakes in how a script orders its batches, and in how it validates. */
record DataRules(ScriptEvidence evidence) {
  /** Fewer items can be alike by chance. */
  private static final int MIN_ITEMS = 8;

  private static final int MIN_BATCHES = 4;

  /** With so many classes, a batch that has one and then another is not shuffled either. */
  private static final int MANY_CLASSES = 5;

  /** Augmentation, such as padding or mixup, changes the deviation of pictures by less. */
  private static final double PICTURE_FACTOR = 1.7;

  /** In deviations. Pictures of a single class differ from all others by less. */
  private static final double PICTURE_SHIFT = 1.2;

  private static final int FLAT_PICTURE = 256;

  /** The later part of a time series can have a larger or a much smaller size than the earlier. */
  private static final double FEATURE_FACTOR = 3;

  /** Teachers and pseudo-labels need a pass without gradients in nearly every step. */
  private static final int MIN_PAUSE = 5;

  /** With a rare class, shuffled batches have one label, too, but always the same one. */
  Optional<Finding> sortedData() {
    List<Clue<Labels>> batches =
        evidence.clues(it -> it.loss() == null ? null : it.loss().labels()).stream()
            .filter(it -> it.value().items() >= MIN_ITEMS)
            .toList();
    List<Clue<Labels>> sorted =
        batches.stream()
            .filter(it -> it.value().runs() <= (it.value().classes() >= MANY_CLASSES ? 2 : 1))
            .toList();
    if (evidence.hasMovingTargets()
        || sorted.size() < MIN_BATCHES
        || 4 * sorted.size() < 3 * batches.size()) {
      return Optional.empty();
    }
    Labels last = sorted.getLast().value();
    boolean changes = sorted.stream().anyMatch(it -> it.value().first() != last.first());
    boolean onlyOne =
        evidence.ended()
            && last.classes() > 2
            && batches.stream().allMatch(it -> it.value().runs() == 1);
    String place =
        evidence.clues(it -> it.loss() == null ? null : it.loss().place()).stream()
            .map(Clue::value)
            .findFirst()
            .orElse(null);
    return Optional.of(sorted.getLast())
        .filter(any -> changes || onlyOne)
        .map(it -> it.found(FindingCode.SCRIPT_DATA_SORTED, place, sorted.size(), batches.size()));
  }

  Optional<Finding> validationScale() {
    List<Input> training =
        evidence.measurements().stream()
            .flatMap(it -> Stream.ofNullable(it.step().input()))
            .filter(it -> Double.isFinite(it.mean() + it.deviation()))
            .toList();
    List<Clue<Validation>> seen =
        validations().stream()
            .filter(it -> it.value().input() != null && it.value().items() >= MIN_ITEMS)
            .toList();
    // A script may also try its model on other data, beside a right validation.
    boolean differ =
        training.size() > 1
            && seen.stream()
                .allMatch(it -> training.stream().allMatch(each -> differs(it.value(), each)));
    return seen.stream()
        .findFirst()
        .filter(any -> differ)
        .map(it -> {
          Input input = Objects.requireNonNull(it.value().input());
          return it.found(
              FindingCode.SCRIPT_VALIDATION_SCALE,
              it.value().place(),
              rounded(input.mean()),
              rounded(input.deviation()),
              rounded(training.getLast().mean()),
              rounded(training.getLast().deviation()));
        });
  }

  private static boolean differs(Validation validation, Input training) {
    Input input = Objects.requireNonNull(validation.input());
    List<Integer> shape = validation.shape();
    if (!input.layer().equals(training.layer())
        || !Double.isFinite(input.mean() + input.deviation())) {
      return false;
    }
    if (shape.size() >= 3 || (shape.size() == 1 && shape.getFirst() >= FLAT_PICTURE)) {
      double wider = Math.max(input.deviation(), training.deviation());
      return wider > PICTURE_FACTOR * Math.min(input.deviation(), training.deviation())
          || Math.abs(input.mean() - training.mean()) > PICTURE_SHIFT * wider;
    }
    double factor =
        Math.hypot(input.mean(), input.deviation())
            / Math.hypot(training.mean(), training.deviation());
    return factor > FEATURE_FACTOR || factor < 1 / (FEATURE_FACTOR * FEATURE_FACTOR);
  }

  Optional<Finding> validationMode() {
    List<Clue<Validation>> seen = validations();
    boolean knowsEval = seen.stream().anyMatch(it -> !it.value().training());
    return seen.stream()
        .filter(it -> it.value().active() != null)
        .filter(it -> it.value().named() || !it.value().training() || !knowsEval)
        .findFirst()
        .map(it ->
            it.found(
                FindingCode.SCRIPT_VALIDATION_MODE,
                it.value().place(),
                Objects.requireNonNull(it.value().active()),
                it.value().training() ? 0 : 1));
  }

  /** Leaves out what generators sample, agents play and teachers answer. */
  private List<Clue<Validation>> validations() {
    boolean supervised = evidence.any(it -> it.loss() != null && it.loss().kind() != null);
    if (evidence.hasMovingTargets()) {
      return List.of();
    }
    return evidence.clues(ScriptClues::validation).stream()
        .filter(it ->
            it.value().named()
                || (supervised && (it.value().pause() >= MIN_PAUSE || !it.value().training())))
        .toList();
  }
}
