package io.trainyard.tools.bench;

import io.trainyard.contract.internal.layers.LayerPreset;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.TaskRequest;
import java.util.List;
import java.util.Map;

/** The small recipe for photos, on MNIST: for one epoch, and without mirroring the digits. */
final class SmallRecipe {
  static final String NAME = LayerPreset.CONVNET_SMALL.key();

  private static final int EPOCHS = 1;
  private static final int BATCH_SIZE = 256;
  private static final double LEARNING_RATE = 0.01;
  private static final Map<String, Object> SETTINGS =
      Map.of(
          HyperparameterCatalog.LAYERS.key(),
          NAME,
          HyperparameterCatalog.OPTIMIZER.key(),
          "muon",
          HyperparameterCatalog.WEIGHT_DECAY.key(),
          0.05,
          HyperparameterCatalog.SCHEDULE.key(),
          "linear",
          HyperparameterCatalog.WARMUP_EPOCHS.key(),
          0.1,
          HyperparameterCatalog.LABEL_SMOOTHING.key(),
          0.1,
          HyperparameterCatalog.SHIFT.key(),
          2.0 / 28,
          HyperparameterCatalog.GRADIENT.key(),
          "exact");

  private SmallRecipe() {}

  static TaskRequest request(String dataset, List<String> tags) {
    return new TaskRequest(
        dataset, EPOCHS, BATCH_SIZE, LEARNING_RATE, null, null, null, tags, null, SETTINGS);
  }
}
