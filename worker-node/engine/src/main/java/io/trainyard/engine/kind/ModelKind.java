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
 * Everything in the models of a dataset that depends on its kind of data. The default methods are
 * features that a kind need not offer. Implementations are immutable and need no native library.
 */
public interface ModelKind {
  /** Which runs on a small dataset use cross-validation by default. */
  enum Folds {
    /** Runs whose model Trainyard chooses, if it has an encoder. Others would be too slow. */
    WITH_ENCODER,
    /** All runs whose model Trainyard chooses. */
    WHEN_CHOSEN,
    /** All runs, including those whose model type the user names. */
    ALWAYS,
    /** No run, even on request, because a fold would be trained on the future of the others. */
    NEVER
  }

  /** The inputs of a network that come from one column; {@code to} is exclusive. */
  record InputRange(String name, int from, int to) {}

  /**
   * Recommends how to train on the dataset.
   *
   * @param workers is asked only if the advice depends on the number of workers
   */
  ModelAdvice advice(DatasetView view, DatasetManifest manifest, IntSupplier workers);

  Folds folds();

  /**
   * Returns the embedding in front of the network, or empty if the network takes the items as they
   * are.
   */
  Optional<Embedding> embedding(ModelType model, Hyperparameters settings, ItemShape item);

  /**
   * Returns the features by which novelty detection compares items, or empty if none are suitable.
   *
   * @param input the shape of what the network receives, after any embedding
   */
  Optional<NoveltyFeatures> noveltyFeatures(ItemShape input, Optional<Embedding> embedding);

  /** Returns how a model with such items and this embedding is exported. */
  KindExport export(ItemShape item, Optional<Embedding> embedding);

  /**
   * Returns the sentence that names the features of a network without a pretrained encoder, unless
   * these are the items themselves.
   */
  default Optional<ReasonCode> inPlaceOfEncoder() {
    return Optional.empty();
  }

  /**
   * Returns a predictor if predictions depend on a whole table, as forecasts do, and not on single
   * items.
   */
  default Optional<WholeTablePredictor> wholeTablePredictor() {
    return Optional.empty();
  }

  /**
   * Returns why a model type cannot be trained on this kind of data in any shape, or empty if it
   * can.
   */
  default Optional<ShapeObstacle> obstacle(ModelType model) {
    return Optional.empty();
  }

  /** Returns the layers of a model type that has no {@link #obstacle}. */
  default NetworkArchitecture architecture(ModelType model, Hyperparameters chosen) {
    return NetworkArchitecture.of(model, chosen);
  }

  /**
   * Returns the preparation that a model stores if the dataset's own contains parts of real items.
   */
  default Optional<Preparation> withoutRealItems() {
    return Optional.empty();
  }

  /** Returns whether such items contain this kind of input for an encoder. */
  default boolean offers(Encoder.Input input, ItemShape item) {
    return false;
  }

  /** Returns whether such items can be shifted, rotated and flipped during training. */
  default boolean canAugment(ItemShape item) {
    return false;
  }

  /**
   * Returns whether a model with an embedding shows the training items that are nearest to a new
   * one.
   */
  default boolean showsNearestItems() {
    return false;
  }

  /** Limits the memory of a prediction, because an LSTM stores its state after each row. */
  default int maxItemSize() {
    return 1_000_000;
  }

  /** Returns the sentence to add if a model type needs items of another shape. */
  default Optional<String> shapeHint() {
    return Optional.empty();
  }

  /** Returns the columns at the start of an item, whose ranges the novelty detector checks. */
  default List<InputColumn> columns() {
    return List.of();
  }

  /** Returns the ranges of inputs whose permutation importance the assessment shows. */
  default List<InputRange> inputRanges(int inputs) {
    return List.of();
  }

  /** Returns whether the centroids of the classes help to find doubtful labels. */
  default boolean hasClassCentroids(ItemShape input) {
    return false;
  }

  /**
   * Returns the encoder that a finding suggests for a weak model that was trained from scratch.
   *
   * @param items the number of items in all splits
   */
  default Optional<Encoder> helpfulEncoder(ItemShape input, long trainingItems, long items) {
    return Optional.empty();
  }

  /**
   * The encoder without which no model of this kind exists. It can be neither replaced nor
   * fine-tuned.
   */
  default Optional<Encoder> requiredEncoder() {
    return Optional.empty();
  }
}
