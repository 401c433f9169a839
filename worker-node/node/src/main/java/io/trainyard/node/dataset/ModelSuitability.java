package io.trainyard.node.dataset;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.run.DatasetDefaultsView;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelDefaultsView;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.model.UnsupportedShapeException;
import java.util.Comparator;
import java.util.List;

/** Finds out which types of models can learn a dataset. */
final class ModelSuitability {
  private ModelSuitability() {}

  /** The best type comes first, and those that cannot learn the dataset last. */
  static DatasetDefaultsView of(DatasetView dataset) {
    List<ModelDefaultsView> models =
        ModelType.mostAccurateFirst().stream()
            .map(model -> of(model, dataset))
            .sorted(Comparator.comparing(defaults -> defaults.hyperparameters() == null))
            .toList();
    return new DatasetDefaultsView(dataset.id(), models);
  }

  private static ModelDefaultsView of(ModelType model, DatasetView dataset) {
    try {
      Hyperparameters defaults = Hyperparameters.defaultsOf(model, dataset);
      NetworkLayout.of(model, new ItemShape(dataset.itemShape()), dataset.classes(), defaults)
          .checkTrainable();
      return new ModelDefaultsView(model, defaults, null);
    } catch (UnsupportedShapeException e) {
      return new ModelDefaultsView(model, null, e.problem().detail(), e.codedReason());
    }
  }
}
