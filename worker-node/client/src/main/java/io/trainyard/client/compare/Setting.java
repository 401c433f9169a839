package io.trainyard.client.compare;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.internal.text.ModelNames;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.Steering;
import io.trainyard.contract.run.TrainingWork;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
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
      return switch (this) {
        case MODEL -> ModelNames.PLAIN.typeOf(run);
        case DATASET -> run.asTraining().map(Setting::dataset).orElse(NONE);
        case EPOCHS -> value(HyperparameterCatalog.EPOCHS.key(), run);
        case BATCH_SIZE -> value(HyperparameterCatalog.BATCH_SIZE.key(), run);
        case LEARNING_RATE ->
            run.asTraining()
                .map(training -> plain(training.hyperparameters().learningRate()))
                .orElse(NONE);
        case SEED -> value(HyperparameterCatalog.SEED.key(), run);
        case HYPERPARAMETER -> throw new IllegalStateException("there are several");
        case STEERED -> steered(run);
        case PARENT -> run.parent() == null ? NONE : run.parent().runId();
      };
    }
  }

  static List<Setting> differing(List<RunView> runs, Function<RunView, String> models) {
    return Arrays.stream(Key.values())
        .flatMap(key ->
            switch (key) {
              case HYPERPARAMETER -> otherNames(runs).map(name -> named(name, runs));
              case MODEL -> Stream.of(new Setting(key, null, runs.stream().map(models).toList()));
              case DATASET -> Stream.of(new Setting(key, null, datasets(runs)));
              default -> Stream.of(new Setting(key, null, runs.stream().map(key::of).toList()));
            })
        .filter(setting -> Set.copyOf(setting.values()).size() > 1)
        .toList();
  }

  /**
   * The hyperparameters that a run has changed from their defaults, then the settings of scripts.
   */
  private static Stream<String> otherNames(List<RunView> runs) {
    Set<String> changed =
        runs.stream()
            .flatMap(run -> run.asTraining().stream())
            .flatMap(training -> training.hyperparameters().additional().keySet().stream())
            .collect(Collectors.toSet());
    return Stream.concat(
        HyperparameterCatalog.additional().stream()
            .map(HyperparameterDefinition::key)
            .filter(changed::contains),
        runs.stream()
            .flatMap(run -> run.work().settingNames().stream())
            .distinct()
            .filter(name -> HyperparameterCatalog.find(name).isEmpty()));
  }

  private static Setting named(String name, List<RunView> runs) {
    return new Setting(
        Key.HYPERPARAMETER, name, runs.stream().map(run -> value(name, run)).toList());
  }

  private static String value(String name, RunView run) {
    Object value = run.work().setting(name);
    return value == null
        ? NONE
        : HyperparameterCatalog.find(name)
            .map(known -> text(known, run.training()))
            .orElseGet(value::toString);
  }

  private static <T> String text(HyperparameterDefinition<T> known, TrainingWork training) {
    return known.type().toText(training.hyperparameters().get(known, training.model()));
  }

  /**
   * A run in the queue knows only the name of its dataset, which is no difference. Neither is that
   * one run was submitted with the name and another one with the id.
   */
  private static List<String> datasets(List<RunView> runs) {
    if (runs.stream().map(RunView::datasetId).distinct().count() == 1
        && runs.get(0).datasetId() != null) {
      return runs.stream().map(run -> runs.get(0).training().dataset()).toList();
    }
    boolean known = runs.stream().allMatch(run -> run.datasetId() != null);
    return runs.stream()
        .map(run ->
            run.asTraining().map(known ? Setting::dataset : TrainingWork::dataset).orElse(NONE))
        .toList();
  }

  /** Includes the id, because a name can stand for different datasets at different times. */
  private static String dataset(TrainingWork training) {
    String id = training.datasetId();
    return id == null ? training.dataset() : training.dataset() + " (" + id.substring(0, 8) + ")";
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
