package io.trainyard.contract.run;

import static io.trainyard.contract.run.HyperparameterCatalog.ANSWER;
import static io.trainyard.contract.run.HyperparameterCatalog.CLASS_WEIGHTS;
import static io.trainyard.contract.run.HyperparameterCatalog.ENCODER;
import static io.trainyard.contract.run.HyperparameterCatalog.FINE_TUNE;
import static io.trainyard.contract.run.HyperparameterCatalog.OPTIMIZER;
import static io.trainyard.contract.run.HyperparameterCatalog.SCHEDULE;
import static io.trainyard.contract.run.HyperparameterCatalog.UNITS;
import static io.trainyard.contract.run.HyperparameterCatalog.WARMUP_EPOCHS;
import static io.trainyard.contract.run.HyperparameterCatalog.WEIGHT_DECAY;

import io.trainyard.contract.internal.layers.LayerSettings;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The settings of a run that fine-tunes its encoder, and of the frozen model that it must beat. */
public final class FineTuningRecipe {
  private static final int EPOCHS = 3;
  private static final int BATCH_SIZE = 16;
  private static final double LEARNING_RATE = 0.001;

  /** The fraction of the usual epochs for which the head is trained before a fine-tuning. */
  private static final double HEAD_SHARE = 0.3;

  private static final double HEAD_RATE = 0.002;

  /** With fewer items, the fine-tuning has too few steps to finish a briefly trained head. */
  private static final int FEW_ITEMS = 250;

  /** These settings say what the head is and what it predicts, and not how it is trained. */
  private static final Set<String> SHARED_SETTINGS =
      Set.of(ENCODER.key(), UNITS.key(), ANSWER.key(), CLASS_WEIGHTS.key());

  private FineTuningRecipe() {}

  /** The defaults that replace those of a frozen encoder. */
  public static Hyperparameters inPlaceOf(Hyperparameters frozen) {
    return new Hyperparameters(
            EPOCHS,
            Math.min(BATCH_SIZE, frozen.batchSize()),
            LEARNING_RATE,
            frozen.seed(),
            shared(frozen))
        .with(FINE_TUNE, true)
        .with(OPTIMIZER, "adamw")
        .with(WEIGHT_DECAY, 0.01)
        .with(SCHEDULE, "cosine")
        .with(WARMUP_EPOCHS, EPOCHS / 10.0);
  }

  /** The defaults for the same head behind the frozen encoder, without folds. */
  public static Hyperparameters frozen(Hyperparameters tuned, long trainingItems, int classes) {
    Hyperparameters usual = HeadDefaults.of(trainingItems, classes).without(UNITS);
    return new Hyperparameters(
        usual.epochs(),
        usual.batchSize(),
        usual.learningRate(),
        tuned.seed(),
        LayerSettings.merged(usual.additional(), shared(tuned)));
  }

  /**
   * Returns the {@link #frozen} settings with fewer and smaller steps, because an overfitted head
   * passes no gradient to the encoder.
   */
  public static Hyperparameters firstHead(Hyperparameters frozen, long trainingItems) {
    if (trainingItems < FEW_ITEMS) {
      return frozen;
    }
    return new Hyperparameters(
        (int) Math.round(HEAD_SHARE * frozen.epochs()),
        frozen.batchSize(),
        HEAD_RATE,
        frozen.seed(),
        frozen.additional());
  }

  private static Map<String, Object> shared(Hyperparameters settings) {
    Map<String, Object> shared = new HashMap<>(settings.additional());
    shared.keySet().retainAll(SHARED_SETTINGS);
    return shared;
  }
}
