package io.trainyard.contract.internal.facts;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.run.TrainingSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * What a user should know about the settings of a run. It is a reason of its {@link ModelChoice}.
 */
public enum SettingNote {
  /** A clone has other values (for each: the key, its own value and its parent's). */
  CHOSEN_AGAIN,
  MIRROR_ON,
  MIRROR_OFF,
  /** A clone inherits mirroring for pictures that may differ from their mirror images. */
  MIRROR_KEPT,
  /** Only stored runs have this one, {@link #UNSCALED_ROUNDS} and {@link #IDLE_DROPOUT}. */
  DROPOUT_BEGINS,

  /** A clone averages with mirror images, which its parent of an earlier version did not. */
  AVERAGING_BEGINS,
  /** The run is too short for its fixed workers (their number, the most that it suits). */
  MANY_WORKERS,

  UNSCALED_ROUNDS,
  /** The run follows the clock (its time budget, the expected epochs). */
  TIMED,
  /** The run will probably end before its time (the most epochs that it trains). */
  TIME_TO_SPARE,
  /** The run cannot keep its time (the minutes that it needs). */
  TIME_TOO_SHORT,
  /** This and the following ones name a setting that has no effect. */
  IDLE_DROPOUT,
  IDLE_GRADIENT,
  IDLE_ADAMW,
  IDLE_MUON,
  IDLE_ADAMW_FACTOR,
  IDLE_SCHEDULE,
  IDLE_WARMUP,
  IDLE_SMOOTHING,
  IDLE_SHIFT,
  IDLE_AVERAGING,
  IDLE_PATIENCE,
  IDLE_KEEP,
  IDLE_TIME,
  IDLE_EPOCHS;

  private static final String PREFIX = "SETTINGS_";

  public String code() {
    return PREFIX + name();
  }

  public CodedReason reason(Object... values) {
    return new CodedReason(code(), List.of(values));
  }

  public static boolean isNote(CodedReason reason) {
    return reason.code().startsWith(PREFIX);
  }

  public static List<CodedReason> in(TrainingSpec run) {
    return Stream.ofNullable(run.choice())
        .flatMap(choice -> choice.codedReasons().stream())
        .filter(SettingNote::isNote)
        .toList();
  }

  /** Returns the run with these reasons in place of the notes that it has from its parent. */
  public static TrainingSpec replaceIn(TrainingSpec run, List<CodedReason> notes) {
    ModelChoice old = Objects.requireNonNullElse(run.choice(), ModelChoice.of(List.of()));
    List<CodedReason> reasons = new ArrayList<>(old.codedReasons());
    String english = old.reason();
    for (CodedReason stale : in(run)) {
      reasons.remove(stale);
      english = english.replace(" " + text(stale, Sentences.PLAIN).orElse(" "), "");
    }
    for (CodedReason note : notes) {
      reasons.add(note);
      english += " " + text(note, Sentences.PLAIN).orElseThrow();
    }
    return run.withChoice(reasons.isEmpty() ? null : new ModelChoice(english.strip(), reasons));
  }

  /** Words any reason of a choice; empty if this version does not know it. */
  public static Optional<String> text(CodedReason reason, Sentences sentences) {
    if (!reason.code().equals(CHOSEN_AGAIN.code())) {
      return sentences.find(reason);
    }
    StringJoiner changes = new StringJoiner("; ");
    List<Object> values = reason.values();
    for (int i = 0; i + 2 < values.size(); i += 3) {
      String key = values.get(i).toString();
      changes.add(
          sentences.get(
              "fact.choice.change",
              HyperparameterCatalog.find(key).map(it -> it.label(sentences.locale())).orElse(key),
              RunFacts.settingValue(values.get(i + 1), sentences),
              RunFacts.settingValue(values.get(i + 2), sentences)));
    }
    return sentences.find("reason." + reason.code(), changes.toString());
  }
}
