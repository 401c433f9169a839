package io.trainyard.contract.run;

import static io.trainyard.contract.run.HyperparameterDefinition.Group.AUGMENTATION;
import static io.trainyard.contract.run.HyperparameterDefinition.Group.BASIC;
import static io.trainyard.contract.run.HyperparameterDefinition.Group.LEARNING;
import static io.trainyard.contract.run.HyperparameterDefinition.Group.NETWORK;
import static io.trainyard.contract.run.HyperparameterDefinition.Group.STOPPING;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.internal.layers.LayerText;
import io.trainyard.contract.run.HyperparameterDefinition.Group;
import io.trainyard.contract.run.HyperparameterType.Choice;
import io.trainyard.contract.run.HyperparameterType.DecimalNumber;
import io.trainyard.contract.run.HyperparameterType.Switch;
import io.trainyard.contract.run.HyperparameterType.WholeNumber;
import io.trainyard.contract.run.HyperparameterType.WholeNumbers;
import io.trainyard.contract.score.Sums;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All hyperparameters, in the order in which users see them. The texts are in {@code
 * hyperparameters.properties}; docs/contribute/extending.md explains how to add one.
 */
public final class HyperparameterCatalog {
  public static final HyperparameterDefinition<Long> EPOCHS =
      new HyperparameterDefinition<>(
          "epochs",
          BASIC,
          new WholeNumber(1, Hyperparameters.MAX_EPOCHS),
          model -> (long) model.defaults.epochs());
  public static final HyperparameterDefinition<Long> BATCH_SIZE =
      new HyperparameterDefinition<>(
          "batchSize",
          BASIC,
          new WholeNumber(1, Hyperparameters.LARGEST_BATCH),
          model -> (long) model.defaults.batchSize());
  public static final HyperparameterDefinition<Double> LEARNING_RATE =
      new HyperparameterDefinition<>(
          "learningRate",
          BASIC,
          new DecimalNumber(0, false, Hyperparameters.HIGHEST_LEARNING_RATE),
          model -> model.defaults.learningRate());
  public static final HyperparameterDefinition<Long> SEED =
      new HyperparameterDefinition<>(
          "seed",
          BASIC,
          new WholeNumber(Long.MIN_VALUE, Long.MAX_VALUE),
          model -> model.defaults.seed());

  public static final HyperparameterDefinition<String> ENCODER =
      new HyperparameterDefinition<>(
          "encoder",
          NETWORK,
          new Choice(
              Stream.concat(Stream.of(Encoder.NONE), Stream.of(Encoder.values()).map(Encoder::key))
                  .toList()),
          model -> model == ModelType.MLP ? Encoder.NONE : null);
  public static final HyperparameterDefinition<Boolean> FINE_TUNE =
      new HyperparameterDefinition<>(
          "fineTune", NETWORK, new Switch(), model -> model == ModelType.MLP ? false : null);
  public static final HyperparameterDefinition<String> RECIPE =
      new HyperparameterDefinition<>(
          "recipe",
          NETWORK,
          new Choice(List.of(TabularRecipe.PLAIN, TabularRecipe.NAME)),
          model -> model == ModelType.MLP ? TabularRecipe.PLAIN : null);

  public static final HyperparameterDefinition<Boolean> TREES =
      new HyperparameterDefinition<>(
          "trees", NETWORK, new Switch(), model -> model == ModelType.MLP ? false : null);
  public static final HyperparameterDefinition<List<Integer>> UNITS = layers("units", 8, 4096);
  public static final HyperparameterDefinition<List<Integer>> FILTERS = layers("filters", 5, 512);
  public static final HyperparameterDefinition<String> LAYERS =
      new HyperparameterDefinition<>(
          LayerText.KEY, NETWORK, new HyperparameterType.Layers(), model -> LayerText.AUTO);
  public static final HyperparameterDefinition<Double> DROPOUT = number("dropout", NETWORK, 0.9);

  public static final HyperparameterDefinition<String> OPTIMIZER =
      choice("optimizer", LEARNING, "adam", "adamw", "sgd", "muon");
  public static final HyperparameterDefinition<Double> WEIGHT_DECAY =
      number("weightDecay", LEARNING, 1);
  public static final HyperparameterDefinition<String> SCHEDULE =
      choice("schedule", LEARNING, "constant", "cosine", "step", "linear");
  public static final HyperparameterDefinition<Double> WARMUP_EPOCHS =
      number("warmupEpochs", LEARNING, 100);
  public static final HyperparameterDefinition<Double> LABEL_SMOOTHING =
      number("labelSmoothing", LEARNING, 0.5);
  public static final HyperparameterDefinition<Double> CLIP_NORM =
      number("clipNorm", LEARNING, 1000);
  public static final HyperparameterDefinition<String> CLASS_WEIGHTS =
      choice("classWeights", LEARNING, "equal", "balanced");

  public static final HyperparameterDefinition<String> ANSWER =
      choice("answer", LEARNING, Sums.TYPICAL, Sums.EXPECTED);
  public static final HyperparameterDefinition<String> GRADIENT =
      choice("gradient", LEARNING, "auto", "exact");
  public static final HyperparameterDefinition<Long> FOLDS =
      new HyperparameterDefinition<>("folds", LEARNING, new WholeNumber(1, 20), model -> 1L);

  public static final HyperparameterDefinition<Double> SHIFT = number("shift", AUGMENTATION, 0.5);
  public static final HyperparameterDefinition<Double> ROTATION =
      number("rotation", AUGMENTATION, 180);
  public static final HyperparameterDefinition<Double> ZOOM = number("zoom", AUGMENTATION, 0.5);
  public static final HyperparameterDefinition<Boolean> MIRROR =
      new HyperparameterDefinition<>("mirror", AUGMENTATION, new Switch(), model -> false);
  public static final HyperparameterDefinition<Double> BRIGHTNESS =
      number("brightness", AUGMENTATION, 0.9);

  public static final HyperparameterDefinition<Long> PATIENCE =
      new HyperparameterDefinition<>("patience", STOPPING, new WholeNumber(0, 1000), model -> 0L);
  public static final HyperparameterDefinition<String> KEEP =
      choice("keep", STOPPING, "auto", "last", "best");

  private static final List<HyperparameterDefinition<?>> ALL =
      List.of(
          EPOCHS,
          BATCH_SIZE,
          LEARNING_RATE,
          SEED,
          ENCODER,
          FINE_TUNE,
          RECIPE,
          TREES,
          UNITS,
          FILTERS,
          LAYERS,
          DROPOUT,
          OPTIMIZER,
          WEIGHT_DECAY,
          SCHEDULE,
          WARMUP_EPOCHS,
          LABEL_SMOOTHING,
          CLIP_NORM,
          CLASS_WEIGHTS,
          ANSWER,
          GRADIENT,
          FOLDS,
          SHIFT,
          ROTATION,
          ZOOM,
          MIRROR,
          BRIGHTNESS,
          PATIENCE,
          KEEP);

  private HyperparameterCatalog() {}

  public static List<HyperparameterDefinition<?>> all() {
    return ALL;
  }

  /** All but the four that are components of {@link Hyperparameters}. */
  public static List<HyperparameterDefinition<?>> additional() {
    return ALL.subList(BASIC_COUNT, ALL.size());
  }

  private static final int BASIC_COUNT = 4;

  /**
   * Finds a hyperparameter by its JSON field or its option: {@code batchSize}, {@code batch-size}.
   */
  public static Optional<HyperparameterDefinition<?>> find(String name) {
    String wanted = normal(name);
    return ALL.stream().filter(known -> normal(known.key()).equals(wanted)).findFirst();
  }

  private static String normal(String name) {
    return name.replace("-", "").toLowerCase(Locale.ROOT);
  }

  /** Sizes of consecutive layers. */
  private static HyperparameterDefinition<List<Integer>> layers(String key, int most, int largest) {
    return new HyperparameterDefinition<>(
        key, NETWORK, new WholeNumbers(most, 1, largest), model -> model.layers.get(key));
  }

  /** A number that is 0 by default. */
  private static HyperparameterDefinition<Double> number(String key, Group group, double max) {
    return new HyperparameterDefinition<>(
        key, group, new DecimalNumber(0, true, max), model -> 0.0);
  }

  /** The first option is the default. */
  private static HyperparameterDefinition<String> choice(
      String key, Group group, String... options) {
    return new HyperparameterDefinition<>(
        key, group, new Choice(List.of(options)), model -> options[0]);
  }
}
