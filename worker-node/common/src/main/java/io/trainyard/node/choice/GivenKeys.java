package io.trainyard.node.choice;

import static io.trainyard.contract.run.HyperparameterCatalog.BATCH_SIZE;
import static io.trainyard.contract.run.HyperparameterCatalog.EPOCHS;
import static io.trainyard.contract.run.HyperparameterCatalog.GRADIENT;
import static io.trainyard.contract.run.HyperparameterCatalog.LEARNING_RATE;
import static io.trainyard.contract.run.HyperparameterCatalog.SEED;

import io.trainyard.contract.internal.layers.LayerSettings;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says which settings of a run a user has given, as a sorted list of their keys. */
public final class GivenKeys {
  static final String MODEL = "model";

  private GivenKeys() {}

  public static List<String> of(boolean namesModel, TaskRequest request) {
    Map<String, @Nullable Object> values = new HashMap<>(request.additional());
    values.put(MODEL, namesModel ? MODEL : null);
    values.put(EPOCHS.key(), request.epochs());
    values.put(BATCH_SIZE.key(), request.batchSize());
    values.put(LEARNING_RATE.key(), request.learningRate());
    values.put(SEED.key(), request.seed());
    return values.keySet().stream().filter(key -> values.get(key) != null).sorted().toList();
  }

  /** The epochs of a continuation, and a rate that was steered, count as given. */
  public static @Nullable List<String> ofContinuation(
      @Nullable List<String> recorded, TrainingSpec parent, TrainingSpec next) {
    return recorded == null ? null : union(recorded, differing(parent, next));
  }

  static List<String> union(List<String> some, List<String> others) {
    return Stream.concat(some.stream(), others.stream()).distinct().sorted().toList();
  }

  /** Returns the settings that apply to both runs, and have different values. */
  static List<String> differing(TrainingSpec one, TrainingSpec other) {
    Map<String, Object> others = valuesOf(other);
    return valuesOf(one).entrySet().stream()
        .filter(own -> !own.getValue().equals(others.getOrDefault(own.getKey(), own.getValue())))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns each setting that the run's model type and layers have, also if it is the default. */
  static Map<String, Object> valuesOf(TrainingSpec run) {
    Map<String, Object> values = new LinkedHashMap<>();
    for (HyperparameterDefinition<?> setting : HyperparameterCatalog.all()) {
      // An exact gradient is kept, so that it still counts after another change of the layers.
      if (setting == GRADIENT
          || LayerSettings.applies(setting, run.model(), run.hyperparameters())) {
        values.put(setting.key(), run.hyperparameters().get(setting, run.model()));
      }
    }
    return values;
  }
}
