package io.trainyard.desktop.text;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.facts.RunFacts;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.HyperparameterType;
import io.trainyard.contract.run.HyperparameterType.Choice;
import io.trainyard.contract.run.HyperparameterType.DecimalNumber;
import io.trainyard.contract.run.HyperparameterType.Layers;
import io.trainyard.contract.run.HyperparameterType.WholeNumber;
import io.trainyard.contract.run.HyperparameterType.WholeNumbers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Names, explanations and values of hyperparameters in the language of the window. */
public record HyperparameterTexts(Translations texts) {
  private static final int BRIEF_LENGTH = 48;

  public String label(HyperparameterDefinition<?> hyperparameter) {
    return hyperparameter.label(texts.locale());
  }

  public String help(HyperparameterDefinition<?> hyperparameter) {
    return hyperparameter.help(texts.locale());
  }

  /** A few words on what it does, which fit beside its control. */
  public String hint(HyperparameterDefinition<?> hyperparameter) {
    return texts.get("hyperparameter.hint." + hyperparameter.key());
  }

  /** A value as users read it. Except for switches, {@link #parse} reads it, too. */
  public String value(Object value) {
    return RunFacts.settingValue(value, texts.sentences());
  }

  /** Takes the middle out of a long value, such as layers, so that it fits an axis or a line. */
  public static String brief(String text) {
    int end = BRIEF_LENGTH / 2;
    return text.length() <= BRIEF_LENGTH
        ? text
        : text.substring(0, end) + "…" + text.substring(text.length() - end);
  }

  /** Names and values in one line, such as "Units 64, 32 · Dropout 0.2". */
  public String summary(Map<String, Object> values) {
    return HyperparameterCatalog.additional().stream()
        .flatMap(definition ->
            Optional.ofNullable(values.get(definition.key())).stream()
                .map(value -> label(definition) + " " + brief(value(value))))
        .collect(Collectors.joining(" · "));
  }

  /** Reads what a user has typed, with a decimal point or comma; empty if it is not allowed. */
  public static <T> Optional<T> parse(HyperparameterDefinition<T> hyperparameter, String typed) {
    boolean decimal = hyperparameter.type() instanceof DecimalNumber;
    try {
      return hyperparameter.type().fromText(decimal ? typed.replace(',', '.') : typed);
    } catch (TrainyardException faultyLayers) {
      return Optional.empty();
    }
  }

  /** The allowed values in words, such as "a number from 0 to 1". */
  public String allowed(HyperparameterType<?> type) {
    if (type instanceof WholeNumber whole) {
      return texts.get("hyperparameter.whole", whole.min(), whole.max());
    } else if (type instanceof DecimalNumber number) {
      return texts.get(
          number.minAllowed() ? "hyperparameter.number" : "hyperparameter.above",
          texts.formats().shortest(number.min()),
          texts.formats().shortest(number.max()));
    } else if (type instanceof WholeNumbers several) {
      return texts.get(
          "hyperparameter.numbers", several.mostNumbers(), several.min(), several.max());
    } else if (type instanceof Layers) {
      return texts.get("hyperparameter.layers");
    } else if (type instanceof HyperparameterType.Time) {
      return texts.get("hyperparameter.time");
    }
    List<String> options =
        type instanceof Choice choice ? choice.options() : List.of("true, false");
    return texts.get("hyperparameter.choice", String.join(", ", options));
  }
}
