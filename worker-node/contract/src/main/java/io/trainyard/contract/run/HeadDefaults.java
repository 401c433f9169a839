package io.trainyard.contract.run;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.encoder.Encoder;
import java.util.List;
import java.util.Map;

/** The default hyperparameters of the small MLP that learns from embeddings. */
final class HeadDefaults {
  private HeadDefaults() {}

  static Hyperparameters of(Encoder encoder, DatasetView dataset) {
    Hyperparameters sized = Hyperparameters.defaultsOf(ModelType.MLP, dataset);
    return new Hyperparameters(
        sized.epochs(),
        sized.batchSize(),
        sized.learningRate(),
        sized.seed(),
        Map.of(
            HyperparameterCatalog.ENCODER.key(), encoder.key(),
            HyperparameterCatalog.UNITS.key(), List.of(256),
            HyperparameterCatalog.SCHEDULE.key(), "cosine"));
  }
}
