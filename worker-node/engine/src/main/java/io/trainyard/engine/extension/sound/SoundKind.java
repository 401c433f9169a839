package io.trainyard.engine.extension.sound;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.architecture.ShapeObstacle;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.encoder.SoundEmbedding;
import io.trainyard.engine.export.KindExport;
import io.trainyard.engine.extension.sound.export.SoundExport;
import io.trainyard.engine.kind.ModelAdvice;
import io.trainyard.engine.kind.ModelKind;
import io.trainyard.engine.novelty.FeatureSlice;
import io.trainyard.engine.novelty.NoveltyFeatures;
import java.util.Optional;
import java.util.function.IntSupplier;

/** The models of sounds: an MLP on a pretrained encoder, or on features of the spectrum. */
public record SoundKind(SoundPreparation sound) implements ModelKind {
  @Override
  public ModelAdvice advice(DatasetView view, DatasetManifest manifest, IntSupplier workers) {
    Encoder only = Encoder.WHISPER_TINY;
    return ModelAdvice.pretrained(only, only, ReasonCode.CHOSE_SOUND_ENCODER, only.key());
  }

  @Override
  public Optional<ReasonCode> inPlaceOfEncoder() {
    return Optional.of(ReasonCode.LEARNS_FROM_SPECTRUM);
  }

  @Override
  public Folds folds() {
    return Folds.ALWAYS;
  }

  @Override
  public Optional<ShapeObstacle> obstacle(ModelType model) {
    return model == ModelType.MLP
        ? Optional.empty()
        : Optional.of(
            ShapeObstacle.of(
                "these are features of sounds, which only an MLP learns. Leave out the model type.",
                ReasonCode.SOUNDS_NEED_MLP));
  }

  @Override
  public Optional<Embedding> embedding(ModelType model, Hyperparameters settings, ItemShape item) {
    return Optional.of(new SoundEmbedding(Encoder.of(settings), sound.samples()));
  }

  @Override
  public Optional<NoveltyFeatures> noveltyFeatures(ItemShape input, Optional<Embedding> embedding) {
    return FeatureSlice.whole(input);
  }

  @Override
  public KindExport export(ItemShape item, Optional<Embedding> embedding) {
    return new SoundExport((SoundEmbedding) embedding.orElseThrow());
  }

  @Override
  public boolean offers(Encoder.Input input, ItemShape item) {
    return input == Encoder.Input.SOUNDS;
  }

  @Override
  public boolean hasClassCentroids(ItemShape input) {
    return true;
  }
}
