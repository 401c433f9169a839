package io.trainyard.desktop.page.models;

import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.model.ModelInputs;
import io.trainyard.contract.run.ClassAccuracy;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a model needs for a prediction, and how well it recognises each class.
 *
 * @param inputs null if the master is too old to tell; the model then takes pictures
 * @param classes empty during training
 */
record ModelDetails(@Nullable ModelInputs inputs, List<ClassAccuracy> classes) {
  static final ModelDetails UNKNOWN = new ModelDetails(null, List.of());

  ModelDetails {
    classes = List.copyOf(classes);
  }

  /** The columns of the table that the model has learned; empty for a model of pictures. */
  Optional<TablePreparation> table() {
    return inputs != null && inputs.preparation() instanceof TablePreparation table
        ? Optional.of(table)
        : Optional.empty();
  }

  /** Whether one picture or row can be given to both models. */
  boolean takesSameInputs(ModelDetails other) {
    return columns().equals(other.columns());
  }

  private List<String> columns() {
    return table().map(TablePreparation::learnedColumns).orElse(List.of());
  }
}
