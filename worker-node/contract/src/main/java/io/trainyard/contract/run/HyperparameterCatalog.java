package io.trainyard.contract.run;

import static io.trainyard.contract.run.HyperparameterDefinition.Group.AUGMENTATION;
import static io.trainyard.contract.run.HyperparameterDefinition.Group.BASIC;
import static io.trainyard.contract.run.HyperparameterDefinition.Group.LEARNING;
import static io.trainyard.contract.run.HyperparameterDefinition.Group.NETWORK;
import static io.trainyard.contract.run.HyperparameterDefinition.Group.STOPPING;
import static io.trainyard.contract.run.HyperparameterDefinition.of;
import static java.util.function.Predicate.not;

import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.ReasonCode;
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
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All hyperparameters, in the order in which users see them. The texts are in {@code
 * hyperparameters.properties}; docs/contribute/extending.md explains how to add one.
 */
@SuppressWarnings("BadImport") // Nearly every line defines a hyperparameter.
public final class HyperparameterCatalog {
  private static final List<HyperparameterDefinition<?>> DECLARED = new ArrayList<>();
  private static final Predicate<LabelKind> WITHOUT_BOXES = not(LabelKind::hasBoxes);

  public static final HyperparameterDefinition<Long> EPOCHS =
      declare(
          of(
              "epochs",
              BASIC,
              new WholeNumber(1, Hyperparameters.MAX_EPOCHS),
              model -> (long) model.defaults.epochs()));
  public static final HyperparameterDefinition<Long> BATCH_SIZE =
      declare(
          of(
              "batchSize",
              BASIC,
              new WholeNumber(1, Hyperparameters.LARGEST_BATCH),
              model -> (long) model.defaults.batchSize()));
  public static final HyperparameterDefinition<Double> LEARNING_RATE =
      declare(
          of(
              "learningRate",
              BASIC,
              new DecimalNumber(0, false, Hyperparameters.HIGHEST_LEARNING_RATE),
              model -> model.defaults.learningRate()));
  public static final HyperparameterDefinition<Long> SEED =
      declare(
          of(
              "seed",
              BASIC,
              new WholeNumber(Long.MIN_VALUE, Long.MAX_VALUE),
              model -> model.defaults.seed()));

  public static final HyperparameterDefinition<String> ENCODER =
      declare(
          of(
              "encoder",
              NETWORK,
              new Choice(
                  Stream.concat(
                          Stream.of(Encoder.NONE), Stream.of(Encoder.values()).map(Encoder::key))
                      .toList()),
              forMlp(Encoder.NONE)));
  public static final HyperparameterDefinition<Boolean> FINE_TUNE =
      declare(of("fineTune", NETWORK, new Switch(), forMlp(false)).onlyFor(WITHOUT_BOXES));
  public static final HyperparameterDefinition<String> RECIPE =
      declare(
          of(
                  "recipe",
                  NETWORK,
                  new Choice(List.of(TabularRecipe.PLAIN, TabularRecipe.NAME)),
                  forMlp(TabularRecipe.PLAIN))
              .onlyFor(WITHOUT_BOXES));

  public static final HyperparameterDefinition<Boolean> TREES =
      declare(of("trees", NETWORK, new Switch(), forMlp(false)).onlyFor(LabelKind::isOneValue));
  public static final HyperparameterDefinition<List<Integer>> UNITS =
      declare(layers("units", 8, 4096));
  public static final HyperparameterDefinition<List<Integer>> FILTERS =
      declare(layers("filters", 5, 512));
  public static final HyperparameterDefinition<String> LAYERS =
      declare(of(LayerText.KEY, NETWORK, new HyperparameterType.Layers(), model -> LayerText.AUTO));
  public static final HyperparameterDefinition<Long> RESOLUTION =
      declare(
          of(
                  "resolution",
                  NETWORK,
                  new WholeNumber(Tiles.AS_STORED, Tiles.MAX_RESOLUTION),
                  forMlp((long) Tiles.AS_STORED))
              .onlyFor(LabelKind::hasBoxes, ReasonCode.SETTING_NEEDS_BOXES));

  public static final HyperparameterDefinition<Double> DROPOUT =
      declare(number("dropout", NETWORK, 0.9));

  public static final HyperparameterDefinition<String> OPTIMIZER =
      declare(choice("optimizer", LEARNING, "adam", "adamw", "sgd", "muon"));
  public static final HyperparameterDefinition<Double> ADAMW_FACTOR =
      declare(of("adamwFactor", LEARNING, new DecimalNumber(0, false, 100), model -> 1.0));

  public static final HyperparameterDefinition<Double> WEIGHT_DECAY =
      declare(number("weightDecay", LEARNING, 1));
  public static final HyperparameterDefinition<String> SCHEDULE =
      declare(choice("schedule", LEARNING, "constant", "cosine", "step", "linear"));
  public static final HyperparameterDefinition<Double> WARMUP_EPOCHS =
      declare(number("warmupEpochs", LEARNING, 100));
  public static final HyperparameterDefinition<Double> LABEL_SMOOTHING =
      declare(number("labelSmoothing", LEARNING, 0.5).onlyFor(LabelKind::isOneClass));
  public static final HyperparameterDefinition<Double> CLIP_NORM =
      declare(number("clipNorm", LEARNING, 1000));
  public static final HyperparameterDefinition<String> CLASS_WEIGHTS =
      declare(choice("classWeights", LEARNING, "equal", "balanced").onlyFor(LabelKind::isOneClass));

  public static final HyperparameterDefinition<String> ANSWER =
      declare(
          choice("answer", LEARNING, Sums.TYPICAL, Sums.EXPECTED)
              .onlyFor(not(LabelKind::hasClasses)));
  public static final HyperparameterDefinition<String> GRADIENT =
      declare(choice("gradient", LEARNING, "auto", "exact"));
  public static final HyperparameterDefinition<Long> FOLDS =
      declare(of("folds", LEARNING, new WholeNumber(1, 20), model -> 1L).onlyFor(WITHOUT_BOXES));

  public static final HyperparameterDefinition<Double> SHIFT =
      declare(number("shift", AUGMENTATION, 0.5).onlyFor(WITHOUT_BOXES));
  public static final HyperparameterDefinition<Double> ROTATION =
      declare(number("rotation", AUGMENTATION, 180).onlyFor(WITHOUT_BOXES));
  public static final HyperparameterDefinition<Double> ZOOM =
      declare(number("zoom", AUGMENTATION, 0.5).onlyFor(WITHOUT_BOXES));
  public static final HyperparameterDefinition<Boolean> MIRROR =
      declare(of("mirror", AUGMENTATION, new Switch(), model -> false).onlyFor(WITHOUT_BOXES));
  public static final HyperparameterDefinition<Boolean> MIRROR_AVERAGING =
      declare(
          of("mirrorAveraging", AUGMENTATION, new Switch(), model -> true).onlyFor(WITHOUT_BOXES));

  public static final HyperparameterDefinition<Double> BRIGHTNESS =
      declare(number("brightness", AUGMENTATION, 0.9).onlyFor(WITHOUT_BOXES));

  public static final HyperparameterDefinition<String> TIME =
      declare(of("time", STOPPING, new HyperparameterType.Time(), model -> TimeText.STANDARD));

  public static final HyperparameterDefinition<Long> PATIENCE =
      declare(of("patience", STOPPING, new WholeNumber(0, 1000), model -> 0L));
  public static final HyperparameterDefinition<String> KEEP =
      declare(choice("keep", STOPPING, "auto", "last", "best"));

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

  private static <T> HyperparameterDefinition<T> declare(HyperparameterDefinition<T> definition) {
    DECLARED.add(definition);
    return definition;
  }

  /** Sizes of consecutive layers. */
  private static HyperparameterDefinition<List<Integer>> layers(String key, int most, int largest) {
    return of(key, NETWORK, new WholeNumbers(most, 1, largest), model -> model.layers.get(key));
  }

  /** A number that is 0 by default. */
  private static HyperparameterDefinition<Double> number(String key, Group group, double max) {
    return of(key, group, new DecimalNumber(0, true, max), model -> 0.0);
  }

  /** The first option is the default. */
  private static HyperparameterDefinition<String> choice(
      String key, Group group, String... options) {
    return of(key, group, new Choice(List.of(options)), model -> options[0]);
  }

  /** The default of a hyperparameter that only an MLP has. */
  private static <T> Function<ModelType, @Nullable T> forMlp(T value) {
    return model -> model == ModelType.MLP ? value : null;
  }
}
