package io.trainyard.desktop.page.training;

import io.trainyard.contract.internal.layers.LayerSettings;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TaskRequest;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Creates the request to clone a run with changed settings. */
final class CloneRequestBuilder {
  private CloneRequestBuilder() {}

  /**
   * Returns a request with only what the user has changed, so that the master can choose the other
   * settings again. If the dataset is unchanged, the clone uses exactly its parent's data, even if
   * another dataset has that name now.
   */
  static CloneRequest of(
      RunView parent, String parentDataset, ModelType model, TaskRequest request) {
    Hyperparameters old = parent.hyperparameters();
    return new CloneRequest(
        ifChanged(parent.model(), model) == null ? null : model.name(),
        ifChanged(parentDataset, request.dataset()),
        ifChanged(old.epochs(), request.epochs()),
        ifChanged(old.batchSize(), request.batchSize()),
        ifChanged(old.learningRate(), request.learningRate()),
        ifChanged(old.seed(), request.seed()),
        null,
        request.name(),
        ifChanged(parent.tags(), request.tags()),
        null,
        additional(old, model, request));
  }

  /** A value that became the default again is stated, too, because the clone inherits the rest. */
  private static Map<String, Object> additional(
      Hyperparameters old, ModelType model, TaskRequest request) {
    Map<String, Object> inherited = old.additionalFor(model);
    Map<String, Object> changed = new TreeMap<>();
    for (HyperparameterDefinition<?> definition : HyperparameterCatalog.additional()) {
      definition
          .defaultOf(model)
          .filter(usual -> !LayerSettings.isReplaced(definition, request.additional()))
          .ifPresent(
              usual -> {
                Object before = inherited.getOrDefault(definition.key(), usual);
                Object after = request.additional().getOrDefault(definition.key(), usual);
                if (!after.equals(before)) {
                  changed.put(definition.key(), after);
                }
              });
    }
    return changed;
  }

  static <T> @Nullable T ifChanged(T before, @Nullable T after) {
    return Objects.equals(before, after) ? null : after;
  }
}
