package io.trainyard.contract.run;

import io.trainyard.contract.dataset.DatasetView;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Map;

/**
 * The default hyperparameters of the small MLP that is trained on embeddings. With more inputs than
 * items, most of its random initial weights would never change, and would be noise on new items. A
 * high rate with weight decay erases them, so that it does as well as logistic regression.
 */
final class HeadDefaults {
  private static final double LEARNING_RATE = 0.01;
  private static final int BATCH_SIZE = 32;
  private static final int MIN_ITERATIONS = 200;
  private static final double RATE_FOR_SOUNDS = 0.003;
  private static final int ITERATIONS_FOR_SOUNDS = 600;
  private static final int MIN_EPOCHS = 10;
  private static final int MAX_EPOCHS = 100;
  private static final int MIN_UNITS = 32;
  private static final int MAX_UNITS = 256;

  /** The loss is a mean, so the same prior needs less decay when there are more items. */
  private static final double DECAY_TIMES_ITEMS = 15;

  private static final double MAX_DECAY = 0.3;

  private HeadDefaults() {}

  static Hyperparameters of(DatasetView dataset) {
    return of(dataset.trainingItems(), dataset.classes());
  }

  static Hyperparameters of(long trainingItems, int classes) {
    return of(trainingItems, classes, LEARNING_RATE, MIN_ITERATIONS);
  }

  /** The embeddings of all clips share most of their length, so smaller steps do better. */
  static Hyperparameters ofSounds(DatasetView dataset) {
    return of(dataset.trainingItems(), dataset.classes(), RATE_FOR_SOUNDS, ITERATIONS_FOR_SOUNDS);
  }

  private static Hyperparameters of(long trainingItems, int classes, double rate, int iterations) {
    long items = Math.max(1, trainingItems);
    int batchSize = (int) Math.min(BATCH_SIZE, Long.highestOneBit(items));
    double enough = Math.ceil(iterations / Math.ceil((double) items / batchSize));
    int units = Math.min(MAX_UNITS, Integer.highestOneBit(2 * classes));
    return new Hyperparameters(
        (int) Math.max(MIN_EPOCHS, Math.min(MAX_EPOCHS, enough)),
        batchSize,
        rate,
        ModelType.MLP.defaults.seed(),
        Map.of(
            HyperparameterCatalog.UNITS.key(), List.of(Math.max(MIN_UNITS, units)),
            HyperparameterCatalog.WEIGHT_DECAY.key(), weightDecay(items),
            HyperparameterCatalog.SCHEDULE.key(), "cosine"));
  }

  /** Rounds to one digit, because users see the value. */
  private static double weightDecay(long items) {
    double decay = Math.min(MAX_DECAY, DECAY_TIMES_ITEMS / items);
    return BigDecimal.valueOf(decay).round(new MathContext(1)).doubleValue();
  }
}
