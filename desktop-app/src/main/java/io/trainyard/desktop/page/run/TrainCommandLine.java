package io.trainyard.desktop.page.run;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.internal.layers.LayerSettings;
import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.HyperparameterDefinition.Group;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TabularRecipe;
import java.util.Locale;
import java.util.Set;

/** The command line that repeats a training with the same dataset, settings and seed. */
final class TrainCommandLine {
  private static final Set<HyperparameterDefinition<?>> FOLLOW_DATASET =
      Set.of(
          HyperparameterCatalog.UNITS,
          HyperparameterCatalog.FILTERS,
          HyperparameterCatalog.WEIGHT_DECAY,
          HyperparameterCatalog.SCHEDULE,
          HyperparameterCatalog.WARMUP_EPOCHS);

  private static final Set<HyperparameterDefinition<?>> FOLLOW_PICTURES =
      Set.of(
          HyperparameterCatalog.OPTIMIZER,
          HyperparameterCatalog.LABEL_SMOOTHING,
          HyperparameterCatalog.SHIFT,
          HyperparameterCatalog.MIRROR);

  private TrainCommandLine() {}

  /** The additional hyperparameters appear only if they may differ from the default. */
  static String of(RunView run) {
    StringBuilder command =
        new StringBuilder("trainyard train")
            .append(
                isPretrained(run)
                    ? ""
                    : " " + run.training().model().name().toLowerCase(Locale.ROOT))
            .append(" --dataset ")
            .append(run.training().datasetReference());
    boolean timed = TimeText.secondsOf(run.training().hyperparameters()) > 0;
    for (HyperparameterDefinition<?> definition : HyperparameterCatalog.all()) {
      if ((definition.group() == Group.BASIC
              && !(timed && definition == HyperparameterCatalog.EPOCHS))
          || run.training().hyperparameters().additional().containsKey(definition.key())
          || dependsOnDataset(definition, run)) {
        command.append(option(definition, run));
      }
    }
    return command.toString();
  }

  /** Then the encoder decides the model type. */
  private static boolean isPretrained(RunView run) {
    return Encoder.inFrontOf(run.training().hyperparameters()).isPresent();
  }

  /** A run records what differs from its model type, but the command starts from the dataset. */
  private static boolean dependsOnDataset(HyperparameterDefinition<?> definition, RunView run) {
    if (TabularRecipe.isUsedBy(run.training().hyperparameters())
        && definition == HyperparameterCatalog.KEEP) {
      return true;
    }
    if (isPretrained(run)
        && (definition == HyperparameterCatalog.FOLDS
            || definition == HyperparameterCatalog.ANSWER)) {
      return true;
    }
    if (definition == HyperparameterCatalog.RESOLUTION) {
      return definition.obstacleWith(run.training().labelKind()).isEmpty();
    } else if (definition == HyperparameterCatalog.ADAMW_FACTOR) {
      return run.training()
          .hyperparameters()
          .get(HyperparameterCatalog.OPTIMIZER, run.training().model())
          .equals("muon");
    } else if (definition.equals(HyperparameterCatalog.FOLDS)) {
      // Recordings get a schedule and folds, also with a model type.
      return run.training()
          .hyperparameters()
          .additional()
          .containsKey(HyperparameterCatalog.SCHEDULE.key());
    }
    return (FOLLOW_DATASET.contains(definition)
            || (run.training().model() == ModelType.CNN && FOLLOW_PICTURES.contains(definition)))
        && LayerSettings.applies(
            definition, run.training().model(), run.training().hyperparameters());
  }

  private static <T> String option(HyperparameterDefinition<T> definition, RunView run) {
    String value =
        definition
            .type()
            .toText(run.training().hyperparameters().get(definition, run.training().model()));
    return " " + definition.option() + " " + (value.contains(" ") ? '"' + value + '"' : value);
  }
}
