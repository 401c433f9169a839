package io.trainyard.cli.train;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.HyperparameterType;
import io.trainyard.contract.run.HyperparameterType.Choice;
import io.trainyard.contract.run.HyperparameterType.WholeNumber;
import io.trainyard.contract.run.HyperparameterType.WholeNumbers;
import io.trainyard.contract.run.ModelType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The texts with which {@code --help} explains a hyperparameter. */
final class HyperparameterHelp {
  private HyperparameterHelp() {}

  /** What it does and its default, as a format string of picocli. */
  static String describe(HyperparameterDefinition<?> hyperparameter) {
    String help = hyperparameter.help(Locale.ROOT);
    int end = help.indexOf(". ");
    int first = end < 0 ? help.length() - 1 : end;
    String text =
        help.substring(0, first)
            + " (default: "
            + defaults(hyperparameter)
            + ")"
            + help.substring(first);
    return text.replace("%", "%%");
  }

  /** What stands for the value, such as {@code N}. */
  static String placeholder(HyperparameterType<?> type) {
    if (type instanceof Choice choice) {
      return String.join("|", choice.options());
    }
    return type instanceof WholeNumbers ? "N[,N...]" : type instanceof WholeNumber ? "N" : "NUMBER";
  }

  /** Such as {@code 0}, or {@code 512,256 for mlp; 128 for cnn and lstm}. */
  private static <T> String defaults(HyperparameterDefinition<T> hyperparameter) {
    Map<String, List<String>> models = new LinkedHashMap<>();
    for (ModelType model : ModelType.values()) {
      hyperparameter
          .defaultOf(model)
          .map(hyperparameter.type()::toText)
          .ifPresent(
              value ->
                  models
                      .computeIfAbsent(value, unseen -> new ArrayList<>())
                      .add(model.name().toLowerCase(Locale.ROOT)));
    }
    return models.entrySet().stream()
        .map(entry -> entry.getKey() + forModels(entry.getValue()))
        .collect(Collectors.joining("; "));
  }

  private static String forModels(List<String> models) {
    return models.size() == ModelType.values().length ? "" : " for " + Words.all(models, "and");
  }
}
