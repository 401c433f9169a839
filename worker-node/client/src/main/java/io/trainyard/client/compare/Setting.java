package io.trainyard.client.compare;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.internal.facts.ScriptFacts;
import io.trainyard.contract.internal.layers.LayerSettings;
import io.trainyard.contract.internal.text.ModelNames;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.Steering;
import io.trainyard.contract.script.ScriptView;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A setting in which the compared runs differ.
 *
 * @param hyperparameter the key of a hyperparameter in {@link HyperparameterCatalog#additional};
 *     for scripts "command", "commit" or a name such as "config.lr"; null for the other settings
 * @param values the value of each run, in their order
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Setting(Key key, @Nullable String hyperparameter, List<String> values) {
  private static final String NONE = "-";

  public Setting {
    values = List.copyOf(values);
  }

  /** The English name, as shown on the command line. */
  public String word() {
    return Optional.ofNullable(hyperparameter)
        .flatMap(HyperparameterCatalog::find)
        .map(known -> known.label(Locale.ROOT).toLowerCase(Locale.ROOT))
        .orElse(hyperparameter == null ? key.word() : hyperparameter);
  }

  public enum Key {
    MODEL("model"),
    DATASET("dataset"),
    EPOCHS("epochs"),
    BATCH_SIZE("batch size"),
    LEARNING_RATE("learning rate"),
    SEED("seed"),
    /** Any of the additional hyperparameters. */
    HYPERPARAMETER("hyperparameter"),
    STEERED("steered"),
    PARENT("parent");

    private final String word;

    Key(String word) {
      this.word = word;
    }

    /** The English name, as shown on the command line. */
    public String word() {
      return word;
    }

    String of(RunView run) {
      if (run.script() != null && this != MODEL && this != DATASET) {
        return "-";
      }
      return switch (this) {
        case MODEL -> run.labelKind().hasBoxes() ? ModelNames.PLAIN.of(run) : run.modelName();
        case DATASET -> dataset(run);
        case EPOCHS -> Integer.toString(run.hyperparameters().epochs());
        case BATCH_SIZE -> Integer.toString(run.hyperparameters().batchSize());
        case LEARNING_RATE -> plain(run.hyperparameters().learningRate());
        case SEED -> Long.toString(run.hyperparameters().seed());
        case HYPERPARAMETER -> throw new IllegalStateException("there are several");
        case STEERED -> steered(run);
        case PARENT -> run.parent() == null ? NONE : run.parent().runId();
      };
    }
  }

  static List<Setting> differing(List<RunView> runs, Function<RunView, String> models) {
    return Arrays.stream(Key.values())
        .flatMap(
            key ->
                switch (key) {
                  case HYPERPARAMETER -> Stream.concat(additional(runs), ofScripts(runs));
                  case MODEL ->
                      Stream.of(new Setting(key, null, runs.stream().map(models).toList()));
                  case DATASET -> Stream.of(new Setting(key, null, datasets(runs)));
                  default -> Stream.of(new Setting(key, null, runs.stream().map(key::of).toList()));
                })
        .filter(setting -> Set.copyOf(setting.values()).size() > 1)
        .toList();
  }

  /** The hyperparameters that at least one run has changed from the model type's default. */
  private static Stream<Setting> additional(List<RunView> runs) {
    return HyperparameterCatalog.additional().stream()
        .filter(
            known ->
                runs.stream()
                    .anyMatch(run -> run.hyperparameters().additional().containsKey(known.key())))
        .map(
            known ->
                new Setting(
                    Key.HYPERPARAMETER,
                    known.key(),
                    runs.stream().map(run -> value(known, run)).toList()));
  }

  private static Stream<Setting> ofScripts(List<RunView> runs) {
    List<Map<String, String>> all =
        runs.stream().map(RunView::script).map(Setting::ofScript).toList();
    return all.stream()
        .flatMap(settings -> settings.keySet().stream())
        .distinct()
        .map(
            name ->
                new Setting(
                    Key.HYPERPARAMETER,
                    name,
                    all.stream().map(settings -> settings.getOrDefault(name, NONE)).toList()));
  }

  private static Map<String, String> ofScript(@Nullable ScriptView script) {
    Map<String, String> settings = new LinkedHashMap<>();
    if (script != null) {
      settings.put("command", new ScriptFacts(script, Sentences.PLAIN).command());
      settings.put("commit", Objects.requireNonNullElse(script.spec().commit(), NONE));
      script.config().forEach((name, value) -> settings.put("config." + name, value));
    }
    return settings;
  }

  private static <T> String value(HyperparameterDefinition<T> known, RunView run) {
    return run.script() == null && LayerSettings.applies(known, run.model(), run.hyperparameters())
        ? known.type().toText(run.hyperparameters().get(known, run.model()))
        : NONE;
  }

  /**
   * A run in the queue knows only the name of its dataset, which is no difference. Neither is that
   * one run was submitted with the name and another one with the id.
   */
  private static List<String> datasets(List<RunView> runs) {
    if (runs.stream().map(RunView::datasetId).distinct().count() == 1
        && runs.get(0).datasetId() != null) {
      return runs.stream().map(run -> runs.get(0).dataset()).toList();
    }
    boolean known = runs.stream().allMatch(run -> run.datasetId() != null);
    return runs.stream()
        .map(run -> run.script() != null ? NONE : known ? dataset(run) : run.dataset())
        .toList();
  }

  /** Includes the id, because a name can stand for different datasets at different times. */
  private static String dataset(RunView run) {
    String id = run.datasetId();
    return id == null ? run.dataset() : run.dataset() + " (" + id.substring(0, 8) + ")";
  }

  private static String steered(RunView run) {
    String all =
        run.steering().stream()
            .filter(Steering::applied)
            .map(steering -> change(steering) + " after " + steering.iteration())
            .collect(Collectors.joining(", "));
    return all.isEmpty() ? NONE : all;
  }

  private static String change(Steering steering) {
    return switch (steering.key()) {
      case LEARNING_RATE -> "learning rate " + plain(steering.value());
      case EPOCHS -> "epochs " + plain(steering.value());
      case STOP -> "stopped";
    };
  }

  private static String plain(double number) {
    return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
  }
}
