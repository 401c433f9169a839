package io.trainyard.contract.run;

import io.trainyard.contract.dataset.DatasetView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The default hyperparameters for recordings. docs/decisions/0026-random-convolutions.md has the
 * measurements.
 */
final class RecordingDefaults {
  /** A run has the epochs of its type, or fewer if they reach the iterations of its type. */
  private static final int MIN_EPOCHS = 10;

  private static final int HEAD_BATCH = 32;
  private static final int HEAD_EPOCHS = 100;
  private static final int HEAD_ITERATIONS = 1000;
  private static final double HEAD_RATE = 0.001;
  private static final double HEAD_DECAY = 0.001;
  private static final int MIN_UNITS = 32;
  private static final int MAX_UNITS = 256;

  private static final int LSTM_BATCH = 16;
  private static final int LSTM_EPOCHS = 600;
  private static final int LSTM_ITERATIONS = 1800;
  private static final double LSTM_RATE = 0.009;
  private static final int LSTM_UNITS = 64;

  private RecordingDefaults() {}

  static Hyperparameters of(ModelType model, DatasetView dataset) {
    Map<String, Object> additional = new HashMap<>();
    additional.put(HyperparameterCatalog.SCHEDULE.key(), "cosine");
    boolean head = model == ModelType.MLP;
    int units =
        Math.max(MIN_UNITS, Math.min(MAX_UNITS, Integer.highestOneBit(4 * dataset.classes())));
    additional.put(HyperparameterCatalog.UNITS.key(), List.of(head ? units : LSTM_UNITS));
    if (head) {
      additional.put(HyperparameterCatalog.WEIGHT_DECAY.key(), HEAD_DECAY);
    }
    long items = Math.max(1, dataset.trainingItems());
    int batch = (int) Math.min(head ? HEAD_BATCH : LSTM_BATCH, Long.highestOneBit(items));
    double enough = (head ? HEAD_ITERATIONS : LSTM_ITERATIONS) / Math.ceil((double) items / batch);
    return new Hyperparameters(
        (int) Math.max(MIN_EPOCHS, Math.min(head ? HEAD_EPOCHS : LSTM_EPOCHS, Math.ceil(enough))),
        batch,
        head ? HEAD_RATE : LSTM_RATE,
        model.defaults.seed(),
        additional);
  }
}
