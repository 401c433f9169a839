package io.trainyard.contract.run;

import io.trainyard.contract.dataset.DatasetView;

/** The default hyperparameters of the network in a forecast. */
final class ForecastDefaults {
  /**
   * Examples of neighbouring times are much alike, so a few epochs show the network all there is.
   */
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
