package io.trainyard.node.choice;

import static io.trainyard.contract.run.HyperparameterCatalog.BATCH_SIZE;
import static io.trainyard.contract.run.HyperparameterCatalog.LAYERS;
import static io.trainyard.contract.run.HyperparameterCatalog.RESOLUTION;
import static io.trainyard.contract.run.HyperparameterCatalog.UNITS;
import static io.trainyard.node.choice.DatasetCompatibility.invalid;

import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.label.Tiles;
import io.trainyard.contract.internal.layers.LayerText;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.engine.extension.detection.DetectorMemory;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The settings of a detector for a dataset with boxes, from quick to accurate. The resolution gains
 * most; see docs/decisions/0052-object-detection.md.
 *
 * @param given every recipe has their resolution, head and batch size
 */
record DetectorRecipes(TrainingData data, GivenSettings given) {
  private static final int WITHOUT_TILES = 448;

  /** Each step about doubles the time. */
  private static final List<Integer> SIDES = List.of(280, WITHOUT_TILES, 672, 896, 1260);

  /** A smaller step is not worth encoding the pictures again. */
  private static final double MIN_STEP = 1.2;

  private static final int MAX_ENLARGEMENT = 2;
  private static final int SIDE_STEP = 6 * BoxLabel.PATCH;
  private static final List<Integer> LARGE_HEAD = List.of(128, 128, 128, 128);
  private static final int MORE_EPOCHS = 2;

  /** Returns the recipes in the order of their cost. One of them is {@link #standard}. */
  List<Hyperparameters> all() {
    Hyperparameters standard = standard();
    int side = resolutionOf(standard) == Tiles.AS_STORED ? storedSide() : resolutionOf(standard);
    List<Integer> sides = given.has(RESOLUTION) ? List.of() : SIDES;
    Stream<Hyperparameters> quicker =
        sides.stream().filter(lower -> MIN_STEP * lower < side).map(this::at);
    Stream<Hyperparameters> finer =
        sides.stream()
            .filter(higher -> higher > MIN_STEP * side && higher <= MAX_ENLARGEMENT * storedSide())
            .map(this::at);
    Stream<Hyperparameters> better =
        Stream.concat(Stream.of(standard), finer).map(this::thorough).filter(this::fitsWorker);
    return Stream.of(quicker, Stream.of(standard), better).flatMap(some -> some).toList();
  }

  /** Returns the default. It sees all stored pixels, as far as the memory of a worker allows. */
  Hyperparameters standard() {
    if (given.values().get(RESOLUTION.key()) instanceof Number side) {
      return at(RESOLUTION.fromJson(side).intValue());
    } else if (given.has(RESOLUTION)) {
      // The trials of a search share one batch size.
      return withBatch(usual(), DetectorMemory.SMALL_BATCH);
    } else if (variesMemory() && storedSide() > BoxLabel.MAX_SIDE) {
      return scaledForTrials();
    } else if (storedSide() <= Tiles.MAX_TILE_SIDE || variesMemory()) {
      return withFittingBatch(usual());
    }
    return IntStream.iterate(storedSide(), side -> side > WITHOUT_TILES, side -> side - SIDE_STEP)
        .mapToObj(this::at)
        .filter(this::fitsWorker)
        .findFirst()
        .orElseGet(() -> at(WITHOUT_TILES));
  }

  private Hyperparameters usual() {
    Hyperparameters usual = Hyperparameters.defaultsOf(ModelType.MLP, data.view());
    if (given.values().get(UNITS.key()) instanceof List<?> units) {
      usual = usual.with(UNITS, UNITS.fromJson(units));
    }
    if (given.has(LAYERS) && !given.variesLayers()) {
      usual = usual.with(LAYERS, given.textOr(LAYERS, LayerText.AUTO));
    }
    return given.values().get(BATCH_SIZE.key()) instanceof Integer batch
        ? withBatch(usual, batch)
        : usual;
  }

  /** Tiles that fit one trial of such a search could be too large for another. */
  private boolean variesMemory() {
    return given.variesLayers()
        || (given.ofTrials()
            && Stream.of(BATCH_SIZE, UNITS)
                .anyMatch(setting -> given.values().get(setting.key()) instanceof String));
  }

  /** Leaves room for large heads, or for any batch, if a picture is too large for one piece. */
  private Hyperparameters scaledForTrials() {
    return given.has(BATCH_SIZE)
        ? at(WITHOUT_TILES)
        : withBatch(at(BoxLabel.MAX_SIDE), DetectorMemory.SMALL_BATCH);
  }

  /** Says that a recipe has tiles, and how to do without them. */
  Optional<CodedReason> aboutTiles(Hyperparameters recipe) {
    int count =
        Tiles.of(data.shape().length(0), data.shape().length(1), resolutionOf(recipe)).count();
    return count == 1
        ? Optional.empty()
        : Optional.of(CodedReason.of(ReasonCode.SEES_TILES, count, WITHOUT_TILES));
  }

  /** Refuses tiles that would end a worker. Runs that 0.6.0 accepts stay possible. */
  void checkMemory(Hyperparameters settings) {
    if (aboutTiles(settings).isEmpty()) {
      return;
    }
    long bytes = bytesOf(settings);
    if (bytes > DetectorMemory.MAX_BYTES) {
      throw invalid(
          RESOLUTION,
          CodedReason.of(
              ReasonCode.TILES_TOO_LARGE,
              bytes / 1_000_000 + 1,
              DetectorMemory.MAX_BYTES / 1_000_000));
    }
  }

  private Hyperparameters at(int side) {
    return withFittingBatch(usual().with(RESOLUTION, (long) side));
  }

  private Hyperparameters thorough(Hyperparameters recipe) {
    Hyperparameters longer = recipe.withEpochs(MORE_EPOCHS * recipe.epochs());
    Hyperparameters large = withFittingBatch(longer.with(UNITS, LARGE_HEAD));
    return !given.has(UNITS) && !given.has(LAYERS) && fitsWorker(large) ? large : longer;
  }

  private Hyperparameters withFittingBatch(Hyperparameters recipe) {
    int small = Math.min(recipe.batchSize(), DetectorMemory.SMALL_BATCH);
    return given.has(BATCH_SIZE) || fitsWorker(recipe) ? recipe : withBatch(recipe, small);
  }

  private static Hyperparameters withBatch(Hyperparameters recipe, int size) {
    return new Hyperparameters(
        recipe.epochs(), size, recipe.learningRate(), recipe.seed(), recipe.additional());
  }

  private boolean fitsWorker(Hyperparameters recipe) {
    try {
      return bytesOf(recipe) <= DetectorMemory.MAX_BYTES;
    } catch (TrainyardException layersTooLarge) {
      return false;
    }
  }

  private long bytesOf(Hyperparameters recipe) {
    return DetectorMemory.bytes(
        data.layout(ModelType.MLP, recipe).description(), recipe.batchSize());
  }

  private static int resolutionOf(Hyperparameters recipe) {
    return recipe.get(RESOLUTION, ModelType.MLP).intValue();
  }

  private int storedSide() {
    return Math.max(data.shape().length(0), data.shape().length(1));
  }
}
