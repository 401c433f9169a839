package io.trainyard.node.choice;

import static io.trainyard.contract.run.HyperparameterCatalog.RESOLUTION;
import static io.trainyard.contract.run.HyperparameterCatalog.UNITS;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.label.Tiles;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The settings of a detector for a dataset with boxes, from quick to accurate. */
record DetectorRecipes(TrainingData data) {
  /** Each step of the resolution about halves or doubles the time. */
  private static final int QUICK_SIDE = 280;

  private static final List<Integer> SIDES = List.of(QUICK_SIDE, 448, 672, 896);
  private static final List<Integer> LARGE_HEAD = List.of(128, 128, 128, 128);
  private static final int MORE_EPOCHS = 2;

  /** Returns the recipes in the order of their cost. One of them is {@link #standard}. */
  List<Hyperparameters> all() {
    Hyperparameters standard = standard();
    int side = sideOf(standard);
    Stream<Hyperparameters> quicker =
        SIDES.stream().filter(lower -> 1.2 * lower < side).map(this::at);
    Stream<Hyperparameters> better =
        Stream.concat(
                Stream.of(standard),
                SIDES.stream().filter(higher -> higher > 1.2 * side).map(this::at))
            .map(this::withLargeHead)
            .filter(this::fitsWorker);
    return Stream.of(quicker, Stream.of(standard), better).flatMap(some -> some).toList();
  }

  /** Returns the default. It sees the stored pixels, unless many classes need too much memory. */
  Hyperparameters standard() {
    Hyperparameters usual = Hyperparameters.defaultsOf(ModelType.MLP, data.view());
    return IntStream.iterate(storedSide(), side -> side > Tiles.MAX_TILE_SIDE, side -> side * 3 / 4)
        .mapToObj(this::at)
        .filter(this::fitsWorker)
        .findFirst()
        .orElse(usual);
  }

  Hyperparameters withResolutionOf(GivenSettings given) {
    return given.values().get(RESOLUTION.key()) instanceof Number side
        ? standard().with(RESOLUTION, RESOLUTION.fromJson(side))
        : standard();
  }

  /** Says that a recipe has tiles, and how to do without them. */
  Optional<CodedReason> aboutTiles(Hyperparameters recipe) {
    int resolution = recipe.get(RESOLUTION, ModelType.MLP).intValue();
    int count = Tiles.of(data.shape().length(0), data.shape().length(1), resolution).count();
    return count == 1
        ? Optional.empty()
        : Optional.of(CodedReason.of(ReasonCode.SEES_TILES, count, 448));
  }

  private Hyperparameters at(int side) {
    return Hyperparameters.defaultsOf(ModelType.MLP, data.view()).with(RESOLUTION, (long) side);
  }

  private Hyperparameters withLargeHead(Hyperparameters recipe) {
    Hyperparameters longer = recipe.withEpochs(MORE_EPOCHS * recipe.epochs());
    Hyperparameters large = longer.with(UNITS, LARGE_HEAD);
    return fitsWorker(large) ? large : longer;
  }

  private int sideOf(Hyperparameters recipe) {
    int side = recipe.get(RESOLUTION, ModelType.MLP).intValue();
    return side == Tiles.AS_STORED ? storedSide() : side;
  }

  private int storedSide() {
    return Math.max(data.shape().length(0), data.shape().length(1));
  }

  private boolean fitsWorker(Hyperparameters recipe) {
    try {
      data.checkTrainable(ModelType.MLP, recipe);
      return true;
    } catch (TrainyardException tooLarge) {
      return false;
    }
  }
}
