package io.trainyard.node.choice;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelDefaultsView;
import io.trainyard.contract.run.ModelType;
import io.trainyard.engine.kind.ModelKind;
import java.util.Comparator;
import java.util.List;

/** Finds out which types of models can train on a dataset. */
final class ModelSuitability {
  private ModelSuitability() {}

  /** The best type comes first, and those that cannot train on the dataset last. */
  static List<ModelDefaultsView> of(TrainingData dataset) {
    return ModelType.mostAccurateFirst().stream()
        .map(model -> of(model, dataset))
        .sorted(Comparator.comparing(defaults -> defaults.hyperparameters() == null))
        .toList();
  }

  private static ModelDefaultsView of(ModelType model, TrainingData dataset) {
    try {
      Hyperparameters defaults = dataset.defaults(model);
      dataset.checkTrainable(model, defaults);
      if (dataset.kind().folds() == ModelKind.Folds.ALWAYS) {
        defaults = new FoldChoice(dataset).addTo(model, defaults, GivenSettings.NONE, defaults);
      }
      return new ModelDefaultsView(model, defaults, null, null);
    } catch (TrainyardException e) {
      return new ModelDefaultsView(model, null, e.problem().detail(), e.problem().codedReason());
    }
  }
}
