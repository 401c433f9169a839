package io.trainyard.contract.internal.runs;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.runs.RunField.Fact;
import io.trainyard.contract.internal.runs.RunField.Logged;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.ScriptWork;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the fields of some runs by the words that users type. Immutable. */
public final class FieldNames {
  private static final int MAX_SUGGESTIONS = 8;
  private static final String OWN = "run.";

  private final Map<String, RunField> byId = new LinkedHashMap<>();

  public FieldNames(Collection<RunView> runs) {
    RunField.available(runs).forEach(field -> byId.put(field.id(), field));
  }

  /**
   * A word that is no id is tried as a script's setting, and then as the last value of a metric.
   *
   * @throws TrainyardException INVALID_REQUEST if the word has two meanings for a script
   */
  public Optional<RunField> find(String word) {
    if (RunField.parse(word) instanceof Logged metric
        && byId.containsKey("last:" + metric.name())) {
      return Optional.of(metric);
    }
    RunField own = byId.get(word);
    if (own != null && byId.containsKey(ScriptWork.CONFIG + word)) {
      return Optional.of(byKind(own));
    }
    return Stream.of("", ScriptWork.CONFIG, "last:")
        .map(prefix -> byId.get(prefix + word))
        .filter(Objects::nonNull)
        .findFirst()
        .or(() ->
            word.startsWith(OWN)
                ? Optional.ofNullable(byId.get(word.substring(OWN.length())))
                : Optional.empty());
  }

  private static RunField byKind(RunField own) {
    String word = own.id();
    boolean ofTrainings =
        own == Fact.MODEL || own == Fact.DATASET || HyperparameterCatalog.find(word).isPresent();
    if (!ofTrainings) {
      throw new TrainyardException(
          ErrorCode.INVALID_REQUEST,
          "\"%1$s\" has two meanings. Write %2$s%1$s for that of the run, or %3$s%1$s for a script's setting."
              .formatted(word, OWN, ScriptWork.CONFIG));
    }
    return new RunField.ByKind(own);
  }

  /**
   * Reads a field and a condition, such as {@code val/f1>0.8}. A name can contain the characters of
   * operators, so each of them is tried as its end.
   */
  public Optional<FieldCondition> condition(String text) {
    return IntStream.range(1, text.length())
        .filter(end -> "<>=!~".indexOf(text.charAt(end)) >= 0)
        .mapToObj(end ->
            find(text.substring(0, end).strip())
                .flatMap(field -> FieldCondition.parse(field, text.substring(end))))
        .flatMap(Optional::stream)
        .reduce((shorter, longer) -> longer);
  }

  /** Some of the ids, first those that share the most pairs of letters with the text. */
  public List<String> nearest(String text) {
    String wanted = text.toLowerCase(Locale.ROOT);
    Comparator<String> likeness =
        Comparator.comparingLong(id ->
            IntStream.range(1, wanted.length())
                .filter(i -> id.toLowerCase(Locale.ROOT).contains(wanted.substring(i - 1, i + 1)))
                .count());
    return byId.keySet().stream().sorted(likeness.reversed()).limit(MAX_SUGGESTIONS).toList();
  }
}
