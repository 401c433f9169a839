package io.trainyard.desktop.page.models;

import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.SeriesPreparation;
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

  InputKind kind() {
    Preparation preparation = inputs == null ? null : inputs.anyPreparation();
    if (preparation instanceof TablePreparation table) {
      return table.hasOnlyOneText() ? InputKind.TEXT : InputKind.ROW;
    } else if (preparation instanceof SeriesPreparation) {
      return InputKind.RECORDING;
    }
    return preparation instanceof PicturePreparation pictures
            && pictures.fit() != PicturePreparation.Fit.DRAWING
        ? InputKind.PICTURE
        : InputKind.DRAWING;
  }

  boolean predictsNumber() {
    return inputs != null && NumberLabel.of(inputs.anyPreparation()) != null;
  }

  /** What the user's data calls the label, such as "survived"; empty if it has no name there. */
  Optional<String> labelName() {
    return table().filter(TablePreparation::header).map(TablePreparation::classColumn);
  }

  /** Whether one item can be given to both models. */
  boolean takesSameInputs(ModelDetails other) {
    return kind() == other.kind() && columns().equals(other.columns());
  }

  private List<String> columns() {
    return table().map(TablePreparation::learnedColumns).orElse(List.of());
  }
}
