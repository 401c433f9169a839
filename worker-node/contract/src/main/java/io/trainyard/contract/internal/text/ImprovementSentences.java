package io.trainyard.contract.internal.text;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.score.Improvement;
import io.trainyard.contract.score.RunChanges;
import io.trainyard.contract.score.Score;
import java.text.DecimalFormatSymbols;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Words an improvement in one language, from its fields alone. */
public record ImprovementSentences(Sentences sentences) {
  public static final ImprovementSentences PLAIN = new ImprovementSentences(Sentences.PLAIN);

  /** The caveats that the labels followed a model. A clear outcome already allows for them. */
  private static final Set<String> FOLLOWED_A_MODEL =
      Set.of(Improvement.ONLY_MISTAKES, Improvement.OWN_ANSWERS);

  private static boolean needsNewItems(Improvement it) {
    return it.outcome().equals(Improvement.WITHIN_NOISE)
        && it.caveats().stream().anyMatch(FOLLOWED_A_MODEL::contains);
  }

  /** Returns a text such as "It helped". */
  public String outcome(Improvement it) {
    return sentences
        .find("improvement." + it.outcome())
        .orElseGet(() -> sentences.get("improvement.unknown"));
  }

  /** What follows the outcome and a colon: the figures, and the reasons to doubt them. */
  public String evidence(Improvement it) {
    return evidence(it, Set.of());
  }

  /**
   * The same beside a list of the changed settings, with the validation scores if they are all that
   * is known. Empty until the later run has succeeded.
   */
  public String evidence(RunChanges.Effect effect) {
    Improvement it = effect.improvement();
    Score before = effect.validationBefore();
    Score after = effect.validationAfter();
    String text = it == null ? "" : evidence(it, Set.of(Improvement.OTHER_SETTINGS));
    NumberFormats numbers = sentences.numbers();
    return before == null || after == null
        ? text
        : text
            + " "
            + sentences.get(
                "improvement.validation",
                sentences.get("metric." + after.metric()),
                numbers.score(before),
                numbers.score(after));
  }

  private String evidence(Improvement it, Set<String> leftOut) {
    Optional<String> first =
        needsNewItems(it) ? sentences.find("improvement.needsNewItems") : figures(it);
    Stream<String> caveats =
        it.caveats().stream()
            .filter(code -> !FOLLOWED_A_MODEL.contains(code) && !leftOut.contains(code))
            .map(code -> sentences.find("improvement." + code).orElse(code));
    return Stream.concat(first.stream(), caveats).collect(Collectors.joining(" "));
  }

  public String of(Improvement it) {
    return outcome(it) + ": " + evidence(it);
  }

  /** Words only the difference, because scores on these items would contradict the verdicts. */
  private Optional<String> figures(Improvement it) {
    Score before = it.before();
    Score after = it.after();
    return before == null || after == null
        ? Optional.empty()
        : sentences.find(
            "improvement.figures."
                + Objects.requireNonNullElse(it.scoreMetric(), after.metric()).word(),
            after.value() < before.value() ? "-" : "+",
            text(after.metric().of(Math.abs(after.value() - before.value())), it),
            it.sharedItems(),
            it.fixed(),
            it.broken());
  }

  private String text(Score score, Improvement it) {
    String english =
        score.metric().isShare()
            ? Words.percent(score.value(), it.sharedItems())
            : Words.amount(score.value());
    DecimalFormatSymbols signs = DecimalFormatSymbols.getInstance(sentences.locale());
    return english
        .replace(',', '_')
        .replace('.', signs.getDecimalSeparator())
        .replace('_', signs.getGroupingSeparator());
  }
}
