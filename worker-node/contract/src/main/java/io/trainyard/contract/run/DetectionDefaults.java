package io.trainyard.contract.run;

import io.trainyard.contract.encoder.Encoder;
import java.util.List;
import java.util.Map;

/** The default hyperparameters of a detector's head. */
final class DetectionDefaults {
  /** With fewer pictures, the statistics of batch norm are so noisy that the mAP suffers. */
  private static final int BATCH_SIZE = 8;

  private static final double LEARNING_RATE = 0.008;
  private static final double WEIGHT_DECAY = 0.05;
  private static final List<Integer> CHANNELS = List.of(64, 64, 64);
  private static final int EPOCHS = 8;
  private static final double WARMUP_EPOCHS = 0.5;

  /** Few pictures get more epochs, so that the head makes about so many steps. */
  private static final int MIN_ITERATIONS = 300;

  private static final int MAX_EPOCHS = 60;

  private DetectionDefaults() {}

  static Hyperparameters of(long trainingItems) {
    long items = Math.max(1, trainingItems);
    int batchSize = (int) Math.min(BATCH_SIZE, items);
    double enough = Math.ceil(MIN_ITERATIONS / Math.ceil((double) items / batchSize));
    return new Hyperparameters(
        (int) Math.max(EPOCHS, Math.min(MAX_EPOCHS, enough)),
        batchSize,
        LEARNING_RATE,
        ModelType.MLP.defaults.seed(),
        Map.of(
            HyperparameterCatalog.ENCODER.key(),
            Encoder.DINOV2_SMALL.key(),
            HyperparameterCatalog.UNITS.key(),
            CHANNELS,
            HyperparameterCatalog.OPTIMIZER.key(),
            "muon",
            HyperparameterCatalog.WEIGHT_DECAY.key(),
            WEIGHT_DECAY,
            HyperparameterCatalog.SCHEDULE.key(),
            "linear",
            HyperparameterCatalog.WARMUP_EPOCHS.key(),
            WARMUP_EPOCHS));
  }
}
