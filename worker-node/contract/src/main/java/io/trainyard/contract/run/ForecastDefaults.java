package io.trainyard.contract.run;

import io.trainyard.contract.dataset.DatasetView;

final class ForecastDefaults {
  /** Examples of neighbouring times are much alike, so a few epochs are enough. */
  private static final int MAX_EPOCHS = 8;

  private ForecastDefaults() {}

  static Hyperparameters of(ModelType model, DatasetView dataset) {
    if (model != ModelType.MLP) {
      return DefaultsForDatasetSize.ofRows(model, dataset);
    }
    Hyperparameters table = TabularRecipe.defaultsFor(dataset);
    return new Hyperparameters(
        Math.min(MAX_EPOCHS, table.epochs()),
        table.batchSize(),
        table.learningRate(),
        table.seed(),
        table.additional());
  }
}
