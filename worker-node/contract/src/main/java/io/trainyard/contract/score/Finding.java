package io.trainyard.contract.score;

import io.trainyard.contract.codec.Words;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Something that holds a model back, with its evidence and what to do.
 *
 * @param code the name of a {@link FindingCode}. An imported run can have any code; if it is
 *     unknown, use the text
 * @param values the evidence, in the order that the code defines
 * @param text the finding in English
 */
public record Finding(String code, List<Object> values, String text, Remedy remedy) {

  public static final int MAX_PER_RUN = 3;

  private static final Set<String> LEARNING =
      Stream.of(
              FindingCode.LEARNING_RATE_TOO_HIGH,
              FindingCode.LEARNING_RATE_TOO_LOW,
              FindingCode.DEAD_UNITS,
              FindingCode.VANISHING_GRADIENTS,
              FindingCode.BATCH_TOO_SMALL,
              FindingCode.EXTREME_SETTING,
              FindingCode.MIRRORING_HARMS,
              FindingCode.VALIDATION_LOSS_RISES,
              FindingCode.ENDS_TOO_EARLY,
              FindingCode.TOO_FEW_EPOCHS,
              FindingCode.TOO_FEW_ITERATIONS,
              FindingCode.OVERFITTING,
              FindingCode.OVERFITTING_NUMBERS,
              FindingCode.OVERFITTING_TAGS)
          .map(FindingCode::name)
          .collect(Collectors.toUnmodifiableSet());

  public Finding {
    Objects.requireNonNull(code);
    text = Words.safe(text);
    Objects.requireNonNull(remedy);
    values = List.copyOf(values);
  }

  /** Returns whether users should read it before the estimate. */
  public boolean leadsTheVerdict() {
    return code.equals(FindingCode.WEAKER_MODEL.name())
        || code.equals(FindingCode.LABEL_GIVEN_AWAY.name())
        || code.equals(FindingCode.NO_BETTER_EPOCH.name())
        || rejectsFineTuning();
  }

  /** Returns whether it says that the run has stored the model with the frozen encoder. */
  public boolean rejectsFineTuning() {
    return code.equals(FindingCode.FINE_TUNING_NO_BETTER.name())
        || code.equals(FindingCode.FINE_TUNING_UNPROVEN.name());
  }

  /** Returns whether it is about how the network learns, and not about the data or the model. */
  public boolean concernsLearning() {
    return LEARNING.contains(code) || isOfScript();
  }

  private boolean isOfScript() {
    return code.startsWith("SCRIPT_");
  }

  /** Returns this finding for a run that has ended, and so can no longer be steered. */
  public Finding withoutSteering() {
    return with(remedy.withoutSteering());
  }

  public Finding with(Remedy other) {
    return new Finding(code, values, text, other);
  }

  /** Returns an unmodifiable copy in which only the first finding with a remedy offers it. */
  public static List<Finding> withDistinctRemedies(List<Finding> findings) {
    Set<Remedy> offered = new HashSet<>();
    return findings.stream()
        .map(it -> offered.add(it.remedy) ? it : it.with(Remedy.none()))
        .toList();
  }

  /** Returns the iteration of the sample whose figures it quotes, or 0 if it quotes none. */
  public long citedIteration() {
    int place =
        switch (code) {
          case "DEAD_UNITS" -> 3;
          case "VANISHING_GRADIENTS" -> 4;
          case "LEARNING_RATE_TOO_HIGH", "LEARNING_RATE_TOO_LOW" -> 5;
          case "SCRIPT_RATE_DECAYED", "SCRIPT_OVERFITTING", "SCRIPT_NOT_LEARNING" -> values.size();
          default -> isOfScript() ? 0 : values.size();
        };
    return place < values.size() && values.get(place) instanceof Number at ? at.longValue() : 0;
  }

  /** Returns false if it counts the cases that a model misses without a stored threshold. */
  public boolean holdsWithThreshold() {
    return !code.equals(FindingCode.THRESHOLD_WOULD_HELP.name())
        && !code.equals(FindingCode.RARE_CLASS_MISSED.name());
  }
}
