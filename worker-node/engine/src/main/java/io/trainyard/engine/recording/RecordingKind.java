package io.trainyard.engine.recording;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.architecture.NetworkArchitecture;
import io.trainyard.engine.architecture.ShapeObstacle;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.encoder.RecordingEmbedding;
import io.trainyard.engine.export.KindExport;
import io.trainyard.engine.kind.ModelAdvice;
import io.trainyard.engine.kind.ModelAdvice.Approach;
import io.trainyard.engine.kind.ModelKind;
import io.trainyard.engine.novelty.FeatureSlice;
import io.trainyard.engine.novelty.NoveltyFeatures;
import io.trainyard.engine.novelty.RecordingSketch;
import io.trainyard.engine.recording.export.RecordingExport;
import java.util.Optional;
import java.util.function.IntSupplier;

/** The models of recordings: an MLP on random convolutions, or an LSTM on the values. */
public record RecordingKind(SeriesPreparation series) implements ModelKind {
  @Override
  public ModelAdvice advice(DatasetView view, DatasetManifest manifest, IntSupplier workers) {
    return ModelAdvice.of(Approach.FIXED_EMBEDDING, ReasonCode.CHOSE_FOR_RECORDINGS);
  }

  /**
   * Datasets of recordings are often so small that a single network of any type is much worse than
   * an ensemble of folds.
   */
  @Override
  public Folds folds() {
    return Folds.ALWAYS;
  }

  @Override
  public Optional<Embedding> embedding(ModelType model, Hyperparameters settings, ItemShape item) {
    return model == ModelType.MLP
        ? Optional.of(new RecordingEmbedding(series.channels().size(), series.steps()))
        : Optional.empty();
  }

  @Override
  public Optional<NoveltyFeatures> noveltyFeatures(ItemShape input, Optional<Embedding> embedding) {
    return embedding.isPresent()
        ? FeatureSlice.whole(input)
        : Optional.of(new RecordingSketch(input.length(0), input.length(1)));
  }

  @Override
  public KindExport export(ItemShape item, Optional<Embedding> embedding) {
    return new RecordingExport(series, embedding);
  }

  @Override
  public Optional<ShapeObstacle> obstacle(ModelType model) {
    return model == ModelType.CNN
        ? Optional.of(
            ShapeObstacle.of(
                "it needs images, and these are recordings. Use an MLP or an LSTM.",
                ReasonCode.MODEL_NEEDS_PICTURES))
        : Optional.empty();
  }

  @Override
  public NetworkArchitecture architecture(ModelType model, Hyperparameters chosen) {
    return NetworkArchitecture.forRecordings(model, chosen).orElseThrow();
  }
}
