package io.trainyard.node.choice;

import static io.trainyard.contract.run.HyperparameterCatalog.ADAMW_FACTOR;
import static io.trainyard.contract.run.HyperparameterCatalog.BATCH_SIZE;
import static io.trainyard.contract.run.HyperparameterCatalog.ENCODER;
import static io.trainyard.contract.run.HyperparameterCatalog.EPOCHS;
import static io.trainyard.contract.run.HyperparameterCatalog.FILTERS;
import static io.trainyard.contract.run.HyperparameterCatalog.FINE_TUNE;
import static io.trainyard.contract.run.HyperparameterCatalog.LAYERS;
import static io.trainyard.contract.run.HyperparameterCatalog.LEARNING_RATE;
import static io.trainyard.contract.run.HyperparameterCatalog.MIRROR_AVERAGING;
import static io.trainyard.contract.run.HyperparameterCatalog.OPTIMIZER;
import static io.trainyard.contract.run.HyperparameterCatalog.PATIENCE;
import static io.trainyard.contract.run.HyperparameterCatalog.RECIPE;
import static io.trainyard.contract.run.HyperparameterCatalog.RESOLUTION;
import static io.trainyard.contract.run.HyperparameterCatalog.SEED;
import static io.trainyard.contract.run.HyperparameterCatalog.TIME;
import static io.trainyard.contract.run.HyperparameterCatalog.UNITS;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.internal.facts.SettingNote;
import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the settings that a new run on a dataset would get in place of an existing one. */
record FreshSettings(RunSettings defaults, TrainingData data) {
  /** They say what kind of model a run is, so they stay also if Trainyard has chosen them. */
  private static final List<String> METHOD = List.of(ENCODER.key(), FINE_TUNE.key(), RECIPE.key());

  /** Other defaults depend on these settings. */
  private static final List<String> LEADING =
      Stream.of(LAYERS, UNITS, FILTERS, OPTIMIZER, EPOCHS, PATIENCE)
          .map(HyperparameterDefinition::key)
          .toList();

  /** Runs have recorded their given settings since these exist. An older run lacks them by age. */
  private static final Set<String> AS_OLD_AS_RECORDS =
      Stream.of(RESOLUTION, ADAMW_FACTOR, MIRROR_AVERAGING, TIME)
          .map(HyperparameterDefinition::key)
          .collect(Collectors.toUnmodifiableSet());

  /** Keeps the method, the seed and the given settings of a run, and chooses the others. */
  TrainingSpec complete(TrainingSpec run, List<String> given) {
    Hyperparameters own = run.hyperparameters();
    Map<String, Object> values = GivenKeys.valuesOf(run);
    values
        .keySet()
        .removeIf(key ->
            !given.contains(key) && !(METHOD.contains(key) && own.additional().containsKey(key)));
    values.remove(SEED.key());
    Integer epochs = values.remove(EPOCHS.key()) == null ? null : own.epochs();
    Integer batch = values.remove(BATCH_SIZE.key()) == null ? null : own.batchSize();
    Double rate = values.remove(LEARNING_RATE.key()) == null ? null : own.learningRate();
    TaskRequest request =
        new TaskRequest(
            run.dataset(), epochs, batch, rate, own.seed(), null, null, null, null, values);
    if (!given.contains(GivenKeys.MODEL)) {
      // Only the automatic choice adds trees and expected values.
      values.putIfAbsent(ENCODER.key(), Encoder.NONE);
      TaskRequest open = request.withAdditional(values);
      TrainingSpec chosen = defaults.complete(null, open, GivenSettings.of(open), data);
      if (chosen.model() == run.model()
          && Encoder.of(chosen.hyperparameters()).equals(Encoder.of(own))) {
        return chosen;
      }
    }
    return defaults.complete(run.model(), request, GivenSettings.of(request), data);
  }

  /** Also adds epochs for the free computers. The choice of the result has that, and its notes. */
  TrainingSpec asSubmitted(TrainingSpec run, List<String> given) {
    Map<String, Object> values = GivenKeys.valuesOf(run);
    values.keySet().retainAll(given);
    TrainingSpec chosen = complete(run, given);
    TrainingSpec fresh =
        SettingNote.replaceIn(
            run.withHyperparameters(chosen.hyperparameters()), SettingNote.in(chosen));
    return defaults.withSharedEpochs(fresh, new GivenSettings(values, false), data);
  }

  /** For a run without a record, a setting counts as given unless Trainyard would choose it. */
  List<String> inferGiven(TrainingSpec run) {
    List<String> certain =
        GivenKeys.union(
            run.choice() == null ? List.of(GivenKeys.MODEL) : List.of(),
            isTimed(run) ? List.of(TIME.key()) : List.of());
    List<String> leading =
        GivenKeys.union(certain, unusual(run, certain).filter(LEADING::contains).toList());
    return GivenKeys.union(leading, unusual(run, leading).toList());
  }

  /** Returns the settings that Trainyard would not choose beside the given ones. */
  private Stream<String> unusual(TrainingSpec run, List<String> given) {
    return GivenKeys.differing(run, complete(run, given)).stream()
        .filter(key -> !(isTimed(run) && key.equals(EPOCHS.key())))
        .filter(key ->
            run.hyperparameters().additional().containsKey(key)
                || !AS_OLD_AS_RECORDS.contains(key));
  }

  private static boolean isTimed(TrainingSpec run) {
    return TimeText.secondsOf(run.hyperparameters()) > 0;
  }
}
