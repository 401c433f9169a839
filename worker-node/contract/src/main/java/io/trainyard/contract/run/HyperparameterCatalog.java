package io.trainyard.contract.run;

import static io.trainyard.contract.run.HyperparameterDefinition.Group.AUGMENTATION;
import static io.trainyard.contract.run.HyperparameterDefinition.Group.BASIC;
import static io.trainyard.contract.run.HyperparameterDefinition.Group.LEARNING;
import static io.trainyard.contract.run.HyperparameterDefinition.Group.NETWORK;
import static io.trainyard.contract.run.HyperparameterDefinition.Group.STOPPING;
import static java.util.function.Predicate.not;

import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.internal.label.Tiles;
import io.trainyard.contract.internal.layers.LayerText;
import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.HyperparameterDefinition.Group;
import io.trainyard.contract.run.HyperparameterType.Choice;
import io.trainyard.contract.run.HyperparameterType.DecimalNumber;
import io.trainyard.contract.run.HyperparameterType.Switch;
import io.trainyard.contract.run.HyperparameterType.WholeNumber;
import io.trainyard.contract.run.HyperparameterType.WholeNumbers;
import io.trainyard.contract.score.Sums;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All hyperparameters, in the order in which users see them. The texts are in {@code
 * hyperparameters.properties}; docs/contribute/extending.md explains how to add one.
 */
public final class HyperparameterCatalog {
  private static final List<HyperparameterDefinition<?>> DECLARED = new ArrayList<>();

  public static final HyperparameterDefinition<Long> EPOCHS =
      since(
          1,
          new HyperparameterDefinition.Builder<>(
              "epochs",
              BASIC,
              new WholeNumber(1, Hyperparameters.MAX_EPOCHS),
              model -> (long) model.defaults.epochs()));
  public static final HyperparameterDefinition<Long> BATCH_SIZE =
      since(
          1,
          new HyperparameterDefinition.Builder<>(
              "batchSize",
              BASIC,
              new WholeNumber(1, Hyperparameters.LARGEST_BATCH),
              model -> (long) model.defaults.batchSize()));
  public static final HyperparameterDefinition<Double> LEARNING_RATE =
      since(
          1,
          new HyperparameterDefinition.Builder<>(
              "learningRate",
              BASIC,
              new DecimalNumber(0, false, Hyperparameters.HIGHEST_LEARNING_RATE),
              model -> model.defaults.learningRate()));
  public static final HyperparameterDefinition<Long> SEED =
      since(
          1,
          new HyperparameterDefinition.Builder<>(
              "seed",
              BASIC,
              new WholeNumber(Long.MIN_VALUE, Long.MAX_VALUE),
              model -> model.defaults.seed()));

  public static final HyperparameterDefinition<String> ENCODER =
      since(
          2,
          new HyperparameterDefinition.Builder<>(
              "encoder",
              NETWORK,
              new Choice(
                  Stream.concat(
                          Stream.of(Encoder.NONE), Stream.of(Encoder.values()).map(Encoder::key))
                      .toList()),
              model -> model == ModelType.MLP ? Encoder.NONE : null));
  public static final HyperparameterDefinition<Boolean> FINE_TUNE =
      since(
          5,
          new HyperparameterDefinition.Builder<>(
                  "fineTune", NETWORK, new Switch(), model -> model == ModelType.MLP ? false : null)
              .onlyFor(not(LabelKind::hasBoxes)));
  public static final HyperparameterDefinition<String> RECIPE =
      since(
          2,
          new HyperparameterDefinition.Builder<>(
                  "recipe",
                  NETWORK,
                  new Choice(List.of(TabularRecipe.PLAIN, TabularRecipe.NAME)),
                  model -> model == ModelType.MLP ? TabularRecipe.PLAIN : null)
              .onlyFor(not(LabelKind::hasBoxes)));

  public static final HyperparameterDefinition<Boolean> TREES =
      since(
          3,
          new HyperparameterDefinition.Builder<>(
                  "trees", NETWORK, new Switch(), model -> model == ModelType.MLP ? false : null)
              .onlyFor(LabelKind::isOneValue));
  public static final HyperparameterDefinition<List<Integer>> UNITS =
      since(1, layers("units", 8, 4096));
  public static final HyperparameterDefinition<List<Integer>> FILTERS =
      since(1, layers("filters", 5, 512));
  public static final HyperparameterDefinition<String> LAYERS =
      since(
          6,
          new HyperparameterDefinition.Builder<>(
              LayerText.KEY, NETWORK, new HyperparameterType.Layers(), model -> LayerText.AUTO));
  public static final HyperparameterDefinition<Long> RESOLUTION =
      since(
          7,
          new HyperparameterDefinition.Builder<>(
                  "resolution",
                  NETWORK,
                  new WholeNumber(Tiles.AS_STORED, Tiles.MAX_RESOLUTION),
                  model -> model == ModelType.MLP ? Long.valueOf(Tiles.AS_STORED) : null)
              .onlyFor(LabelKind::hasBoxes));

  public static final HyperparameterDefinition<Double> DROPOUT =
      since(1, number("dropout", NETWORK, 0.9));

  public static final HyperparameterDefinition<String> OPTIMIZER =
      since(
          1, choice("optimizer", LEARNING, "adam", "adamw", "sgd", "muon").optionSince("muon", 6));
  public static final HyperparameterDefinition<Double> ADAMW_FACTOR =
      since(
          7,
          new HyperparameterDefinition.Builder<>(
              "adamwFactor", LEARNING, new DecimalNumber(0, false, 100), model -> 1.0));

  public static final HyperparameterDefinition<Double> WEIGHT_DECAY =
      since(1, number("weightDecay", LEARNING, 1));
  public static final HyperparameterDefinition<String> SCHEDULE =
      since(
          1,
          choice("schedule", LEARNING, "constant", "cosine", "step", "linear")
              .optionSince("linear", 6));
  public static final HyperparameterDefinition<Double> WARMUP_EPOCHS =
      since(1, number("warmupEpochs", LEARNING, 100));
  public static final HyperparameterDefinition<Double> LABEL_SMOOTHING =
      since(6, number("labelSmoothing", LEARNING, 0.5).onlyFor(LabelKind::isOneClass));
  public static final HyperparameterDefinition<Double> CLIP_NORM =
      since(6, number("clipNorm", LEARNING, 1000));
  public static final HyperparameterDefinition<String> CLASS_WEIGHTS =
      since(
          1, choice("classWeights", LEARNING, "equal", "balanced").onlyFor(LabelKind::isOneClass));

  public static final HyperparameterDefinition<String> ANSWER =
      since(
          5,
          choice("answer", LEARNING, Sums.TYPICAL, Sums.EXPECTED)
              .onlyFor(not(LabelKind::hasClasses)));
  public static final HyperparameterDefinition<String> GRADIENT =
      since(5, choice("gradient", LEARNING, "auto", "exact"));
  public static final HyperparameterDefinition<Long> FOLDS =
      since(
          2,
          new HyperparameterDefinition.Builder<>(
                  "folds", LEARNING, new WholeNumber(1, 20), model -> 1L)
              .onlyFor(not(LabelKind::hasBoxes)));

  public static final HyperparameterDefinition<Double> SHIFT =
      since(1, number("shift", AUGMENTATION, 0.5).onlyFor(not(LabelKind::hasBoxes)));
  public static final HyperparameterDefinition<Double> ROTATION =
      since(1, number("rotation", AUGMENTATION, 180).onlyFor(not(LabelKind::hasBoxes)));
  public static final HyperparameterDefinition<Double> ZOOM =
      since(1, number("zoom", AUGMENTATION, 0.5).onlyFor(not(LabelKind::hasBoxes)));
  public static final HyperparameterDefinition<Boolean> MIRROR =
      since(
          1,
          new HyperparameterDefinition.Builder<>(
                  "mirror", AUGMENTATION, new Switch(), model -> false)
              .onlyFor(not(LabelKind::hasBoxes)));
  public static final HyperparameterDefinition<Boolean> MIRROR_AVERAGING =
      since(
          7,
          new HyperparameterDefinition.Builder<>(
                  "mirrorAveraging", AUGMENTATION, new Switch(), model -> true)
              .onlyFor(not(LabelKind::hasBoxes)));

  public static final HyperparameterDefinition<Double> BRIGHTNESS =
      since(1, number("brightness", AUGMENTATION, 0.9).onlyFor(not(LabelKind::hasBoxes)));

  public static final HyperparameterDefinition<String> TIME =
      since(
          7,
          new HyperparameterDefinition.Builder<>(
              "time", STOPPING, new HyperparameterType.Time(), model -> TimeText.STANDARD));

  public static final HyperparameterDefinition<Long> PATIENCE =
      since(
          1,
          new HyperparameterDefinition.Builder<>(
              "patience", STOPPING, new WholeNumber(0, 1000), model -> 0L));
  public static final HyperparameterDefinition<String> KEEP =
      since(1, choice("keep", STOPPING, "auto", "last", "best"));

  private static final List<HyperparameterDefinition<?>> ALL = List.copyOf(DECLARED);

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

  /** Declares a hyperparameter that a version has introduced: 6 for 0.6.0. */
  private static <T> HyperparameterDefinition<T> since(
      int version, HyperparameterDefinition.Builder<T> described) {
    HyperparameterDefinition<T> definition = described.since(version);
    DECLARED.add(definition);
    return definition;
  }

  /** Sizes of consecutive layers. */
  private static HyperparameterDefinition.Builder<List<Integer>> layers(
      String key, int most, int largest) {
    return new HyperparameterDefinition.Builder<>(
        key, NETWORK, new WholeNumbers(most, 1, largest), model -> model.layers.get(key));
  }

  /** A number that is 0 by default. */
  private static HyperparameterDefinition.Builder<Double> number(
      String key, Group group, double max) {
    return new HyperparameterDefinition.Builder<>(
        key, group, new DecimalNumber(0, true, max), model -> 0.0);
  }

  /** The first option is the default. */
  private static HyperparameterDefinition.Builder<String> choice(
      String key, Group group, String... options) {
    return new HyperparameterDefinition.Builder<>(
        key, group, new Choice(List.of(options)), model -> options[0]);
  }
}
