package io.trainyard.contract.run;

import io.trainyard.contract.dataset.DatasetView;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/**
 * The option of {@link HyperparameterCatalog#RECIPE} for tables, and its default hyperparameters.
 * docs/decisions/0023-tabular-recipe.md has the measurements.
 */
public final class TabularRecipe {
  public static final String NAME = "tabular";

  /** The other option: dense layers and nothing else. */
  public static final String PLAIN = "plain";

  private static final int LAYERS = 3;
  private static final int FEW_UNITS = 128;
  private static final int MANY_UNITS = 256;
  private static final int ROWS_FOR_MANY_UNITS = 20_000;
  private static final int MIN_ITERATIONS_PER_EPOCH = 6;
  private static final int SMALLEST_BATCH = 8;
  private static final int LARGEST_BATCH = 128;
  private static final int MIN_EPOCHS = 4;
  private static final int MAX_EPOCHS = 40;

  /**
   * The examples of a forecast are much alike at neighbouring times, so a few epochs are enough.
   */
  private static final int MAX_FORECAST_EPOCHS = 8;

  private static final double LEARNING_RATE = 0.003;

  /** The decay lets useless features fade. With more rows, it would only hinder. */
  private static final double DECAY_TIMES_ROWS = 0.3;

  private static final double MAX_DECAY = 0.001;

  /** The product of weights, rows and epochs that one core trains in about a minute. */
  private static final double MAX_WORK = 4e11;

  /** The first dense layer has about so many inputs, unless the table is wider. */
  private static final int FEATURES = 256;

  private TabularRecipe() {}

  public static boolean isUsedBy(Hyperparameters settings) {
    return NAME.equals(settings.additional().get(HyperparameterCatalog.RECIPE.key()));
  }

  /** The default hyperparameters of an MLP with this recipe, which they name. */
  public static Hyperparameters defaultsFor(DatasetView dataset) {
    long rows = Math.max(1, dataset.trainingItems());
    int units = rows < ROWS_FOR_MANY_UNITS ? FEW_UNITS : MANY_UNITS;
    Map<String, Object> additional = new HashMap<>();
    additional.put(HyperparameterCatalog.RECIPE.key(), NAME);
    additional.put(HyperparameterCatalog.UNITS.key(), Collections.nCopies(LAYERS, units));
    additional.put(HyperparameterCatalog.WEIGHT_DECAY.key(), weightDecay(rows));
    additional.put(HyperparameterCatalog.SCHEDULE.key(), "cosine");
    additional.put(HyperparameterCatalog.WARMUP_EPOCHS.key(), 1.0);
    if (dataset.validationItems() > 0) {
      additional.put(HyperparameterCatalog.KEEP.key(), "best");
    }
    return new Hyperparameters(
        epochs(dataset, rows, units),
        batchSize(rows),
        LEARNING_RATE,
        ModelType.MLP.defaults.seed(),
        additional);
  }

  static Hyperparameters defaultsForForecast(DatasetView dataset) {
    Hyperparameters table = defaultsFor(dataset);
    return table.withEpochs(Math.min(MAX_FORECAST_EPOCHS, table.epochs()));
  }

  private static int epochs(DatasetView dataset, long rows, int units) {
    double inputs = dataset.itemShape().stream().mapToDouble(n -> n).reduce(1, (a, b) -> a * b);
    double weights = (Math.max(FEATURES, inputs) + (LAYERS - 1) * units) * units;
    return (int) Math.max(MIN_EPOCHS, Math.min(MAX_EPOCHS, MAX_WORK / (weights * rows)));
  }

  /** Rounds to one digit, because users see the value. */
  private static double weightDecay(long rows) {
    double decay = Math.min(MAX_DECAY, DECAY_TIMES_ROWS / rows);
    return BigDecimal.valueOf(decay).round(new MathContext(1)).doubleValue();
  }

  /** A power of two that is at most the number of rows. */
  private static int batchSize(long rows) {
    long wanted = Math.max(SMALLEST_BATCH, rows / MIN_ITERATIONS_PER_EPOCH);
    return (int) Long.highestOneBit(Math.min(rows, Math.min(LARGEST_BATCH, wanted)));
  }
}
