package io.trainyard.engine.kind;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.architecture.NetworkArchitecture;
import io.trainyard.engine.architecture.ShapeObstacle;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.export.KindExport;
import io.trainyard.engine.novelty.NoveltyFeatures;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * What depends on the kind of data in the models of one dataset. The methods with a default are
 * extras that a kind need not offer. Immutable; needs no native library.
 */
public interface ModelKind {
  /** Which runs on a small dataset get folds unasked. */
  enum Folds {
    /** Those whose model Trainyard chooses, if it has an encoder; others would be too slow. */
    WITH_ENCODER,
    /** All whose model Trainyard chooses. */
    WHEN_CHOSEN,
    /** Also those whose model type the user names. */
    ALWAYS,
    /** None, even if asked: a fold would learn from the future of the others. */
    NEVER
  }

  /** The inputs of a network that come from one column; {@code to} is exclusive. */
  record InputRange(String name, int from, int to) {}

  /**
   * How the dataset is learned best.
   *
   * @param workers asked only if the advice depends on their number
   */
  ModelAdvice advice(DatasetView view, DatasetManifest manifest, IntSupplier workers);

  Folds folds();

  /** The step in front of the network; empty if it takes the items as they are. */
  Optional<Embedding> embedding(ModelType model, Hyperparameters settings, ItemShape item);

  /**
   * The numbers by which a new item is compared with the learned ones; empty if none suit.
   *
   * @param input what the network receives from the embedding, or the item without one
   */
  Optional<NoveltyFeatures> noveltyFeatures(ItemShape input, Optional<Embedding> embedding);

  /** How a model with such items and this embedding is used without Trainyard. */
  KindExport export(ItemShape item, Optional<Embedding> embedding);

  /**
   * The sentence that says what a network without a pretrained encoder learns from, if not items.
   */
  default Optional<ReasonCode> inPlaceOfEncoder() {
    return Optional.empty();
  }

  /** Present if answers rest on whole tables, and not on single items. */
  default Optional<WholeTablePredictor> wholeTablePredictor() {
    return Optional.empty();
  }

  /** Why a model type cannot learn this kind of data, whatever the shape; empty if it can. */
  default Optional<ShapeObstacle> obstacle(ModelType model) {
    return Optional.empty();
  }

  /** The layers of a model type that has no {@link #obstacle}. */
  default NetworkArchitecture architecture(ModelType model, Hyperparameters chosen) {
    return NetworkArchitecture.of(model, chosen);
  }

  /**
   * What a model stores instead of a preparation that has parts of real items; empty if it has
   * none.
   */
  default Optional<Preparation> withoutRealItems() {
    return Optional.empty();
  }

  /** Whether such items have something for the encoders with this input. */
  default boolean offers(Encoder.Input input, ItemShape item) {
    return false;
  }

  /** Whether such items can be shifted, turned and mirrored in a training. */
  default boolean canAugment(ItemShape item) {
    return false;
  }

  /** Whether a model with an embedding shows the learned items that are nearest to a new one. */
  default boolean showsNearestItems() {
    return false;
  }

  /** The sentence to add if a model type needs items of another shape. */
  default Optional<String> shapeHint() {
    return Optional.empty();
  }

  /** The columns at the start of an item, whose ranges the test for unfamiliar items knows. */
  default List<InputColumn> columns() {
    return List.of();
  }

  /** The parts of a network's inputs whose importance the assessment shows. */
  default List<InputRange> inputRanges(int inputs) {
    return List.of();
  }

  /** Whether the mean of a class's inputs tells which labels are doubtful. */
  default boolean hasClassCentroids(ItemShape input) {
    return false;
  }

  /**
   * The encoder that a finding suggests for a weak model that learned from scratch.
   *
   * @param items of all splits
   */
  default Optional<Encoder> helpfulEncoder(ItemShape input, long trainingItems, long items) {
    return Optional.empty();
  }
}
