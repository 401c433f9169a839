package io.trainyard.node.choice;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.PicturePreparationFinder;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TabularRecipe;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.encoder.PictureAdvice;
import io.trainyard.engine.model.NetworkLayout;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A stored dataset, as far as the settings of its runs depend on it. */
public record TrainingData(DatasetView view, DatasetManifest manifest) {
  /** The default hyperparameters of a model type that learns without an encoder. */
  Hyperparameters defaults(ModelType model) {
    if (model != ModelType.MLP || texts().isEmpty()) {
      return Hyperparameters.defaultsOf(model, view);
    }
    // Hashed words are an embedding, too.
    Hyperparameters head = defaults(Encoder.MINILM);
    Map<String, Object> others = new HashMap<>(head.additional());
    others.remove(HyperparameterCatalog.ENCODER.key());
    return new Hyperparameters(
        head.epochs(), head.batchSize(), head.learningRate(), head.seed(), others);
  }

  /** The same if the user may have asked for a recipe. */
  Hyperparameters defaults(ModelType model, GivenSettings given) {
    return model == ModelType.MLP && given.wantsTabularRecipe()
        ? TabularRecipe.defaultsFor(view)
        : defaults(model);
  }

  Hyperparameters defaults(Encoder encoder) {
    return Hyperparameters.defaultsOf(encoder, view);
  }

  /** Throws an UnsupportedShapeException if the workers cannot train this network on it. */
  void checkTrainable(ModelType model, Hyperparameters settings) {
    layout(model, settings).checkTrainable();
  }

  NetworkLayout layout(ModelType model, Hyperparameters settings) {
    ItemShape input =
        embedding(model, settings).map(step -> ItemShape.of(step.size())).orElse(shape());
    return NetworkLayout.of(model, input, view.classes(), manifest.preparation(), settings);
  }

  Optional<Embedding> embedding(ModelType model, Hyperparameters settings) {
    return Embedding.of(model, settings, shape(), manifest.preparation());
  }

  boolean fits(Encoder encoder) {
    return switch (encoder.input()) {
      case PICTURES -> hasPictures();
      case TEXTS -> !texts().isEmpty();
    };
  }

  ItemShape shape() {
    return new ItemShape(view.itemShape());
  }

  boolean isTable() {
    return view.kind().equals(DatasetManifest.TABULAR_CLASSIFICATION);
  }

  boolean hasRecordings() {
    return manifest.preparation() instanceof SeriesPreparation;
  }

  List<TextColumn> texts() {
    return manifest.preparation() instanceof TablePreparation table ? table.texts() : List.of();
  }

  /** Whether the items are grey or colour pictures. */
  boolean hasPictures() {
    return !isTable() && !hasRecordings() && shape().pictureChannels() > 0;
  }

  boolean isGrey() {
    return shape().pictureChannels() == 1;
  }

  PictureAdvice pictureAdvice() {
    return PictureAdvice.of(
        shape(), PicturePreparationFinder.of(manifest).fit(), view.trainingItems());
  }

  /** The longer side of its pictures, in pixels. */
  int pictureSide() {
    return Math.max(shape().length(0), shape().length(1));
  }

  /** NUMBER, or null for classes, so that their runs are stored as released versions store them. */
  public @Nullable LabelKind predict() {
    return view().numberLabel() == null ? null : LabelKind.NUMBER;
  }
}
