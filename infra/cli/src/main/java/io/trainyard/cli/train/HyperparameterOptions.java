package io.trainyard.cli.train;

import io.trainyard.cli.command.UsageException;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.HyperparameterDefinition.Group;
import io.trainyard.contract.run.HyperparameterType;
import io.trainyard.contract.run.HyperparameterType.Choice;
import io.trainyard.contract.run.HyperparameterType.Switch;
import io.trainyard.contract.run.HyperparameterType.WholeNumber;
import io.trainyard.contract.run.HyperparameterType.WholeNumbers;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TaskRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The options of a command for all hyperparameters of {@link HyperparameterCatalog}. The help of
 * the command lists each group under its own heading.
 */
public final class HyperparameterOptions {
  private final Map<HyperparameterDefinition<?>, OptionSpec> options = new LinkedHashMap<>();

  public HyperparameterOptions() {
    HyperparameterCatalog.all()
        .forEach(hyperparameter -> options.put(hyperparameter, option(hyperparameter)));
  }

  public void addTo(CommandSpec command) {
    Arrays.stream(Group.values())
        .map(this::section)
        .filter(section -> !section.args().isEmpty())
        .forEach(section -> command.addArgGroup(section.build()));
  }

  /** A request with the given hyperparameters; an exception names one that is not allowed. */
  public TaskRequest request(
      @Nullable String dataset,
      @Nullable Integer workers,
      @Nullable String name,
      @Nullable List<String> tags,
      @Nullable Integer priority) {
    Map<String, Object> additional = new LinkedHashMap<>();
    HyperparameterCatalog.additional()
        .forEach(definition ->
            given(definition).ifPresent(value -> additional.put(definition.key(), value)));
    return new TaskRequest(
        dataset,
        given(HyperparameterCatalog.EPOCHS).map(Math::toIntExact).orElse(null),
        given(HyperparameterCatalog.BATCH_SIZE).map(Math::toIntExact).orElse(null),
        given(HyperparameterCatalog.LEARNING_RATE).orElse(null),
        given(HyperparameterCatalog.SEED).orElse(null),
        workers,
        name,
        tags,
        priority,
        additional);
  }

  private <T> Optional<T> given(HyperparameterDefinition<T> hyperparameter) {
    OptionSpec option = Objects.requireNonNull(options.get(hyperparameter));
    // The parser checks this only for options outside groups.
    if (option.originalStringValues().size() > 1) {
      throw new UsageException(
          "option '" + hyperparameter.option() + "' should be specified only once");
    }
    return Optional.ofNullable(option.getValue())
        .map(value -> hyperparameter.fromText(value.toString()));
  }

  private ArgGroupSpec.Builder section(Group group) {
    String title = group.name().charAt(0) + group.name().substring(1).toLowerCase(Locale.ROOT);
    ArgGroupSpec.Builder section =
        ArgGroupSpec.builder().validate(false).heading("%n" + title + ":%n");
    options.forEach((hyperparameter, option) -> {
      if (hyperparameter.group() == group) {
        section.addArg(option);
      }
    });
    return section;
  }

  private static OptionSpec option(HyperparameterDefinition<?> hyperparameter) {
    OptionSpec.Builder option =
        OptionSpec.builder(hyperparameter.option()).description(describe(hyperparameter));
    if (hyperparameter.type() instanceof Switch) {
      return option.type(Boolean.class).arity("0..1").paramLabel("true|false").build();
    }
    if (hyperparameter.type() instanceof Choice choice) {
      option.completionCandidates(choice.options());
    }
    return option.type(String.class).paramLabel(placeholder(hyperparameter.type())).build();
  }

  /** Says what it does and its default, as a format string of picocli. */
  private static String describe(HyperparameterDefinition<?> hyperparameter) {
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

  /** Returns what stands for the value in the help, such as {@code N}. */
  private static String placeholder(HyperparameterType<?> type) {
    if (type instanceof Choice choice) {
      return String.join("|", choice.options());
    }
    if (type instanceof HyperparameterType.Layers) {
      return "LAYERS";
    } else if (type instanceof HyperparameterType.Time) {
      return "TIME|quick|best";
    }
    return type instanceof WholeNumbers ? "N[,N...]" : type instanceof WholeNumber ? "N" : "NUMBER";
  }

  /** Returns a text such as {@code 0}, or {@code 512,256 for mlp; 128 for cnn and lstm}. */
  private static <T> String defaults(HyperparameterDefinition<T> hyperparameter) {
    Map<String, List<String>> models = new LinkedHashMap<>();
    for (ModelType model : ModelType.values()) {
      hyperparameter
          .defaultOf(model)
          .map(hyperparameter.type()::toText)
          .ifPresent(value ->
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
