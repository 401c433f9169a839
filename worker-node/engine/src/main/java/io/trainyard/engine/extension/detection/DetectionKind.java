package io.trainyard.engine.extension.detection;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.architecture.NetworkArchitecture;
import io.trainyard.engine.architecture.ShapeObstacle;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.encoder.TokenMapEmbedding;
import io.trainyard.engine.export.KindExport;
import io.trainyard.engine.kind.ModelAdvice;
import io.trainyard.engine.kind.ModelKind;
import io.trainyard.engine.novelty.NoveltyFeatures;
import io.trainyard.engine.picture.export.PictureExport;
import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * The models of pictures with boxes: a head on the tokens of one encoder. Runs name it as an MLP,
 * like every other head.
 */
public record DetectionKind(PicturePreparation picture) implements ModelKind {
  @Override
  public ModelAdvice advice(DatasetView view, DatasetManifest manifest, IntSupplier workers) {
    return ModelAdvice.pretrained(
        TokenMapEmbedding.ENCODER,
        TokenMapEmbedding.ENCODER,
        ReasonCode.CHOSE_DETECTOR,
        TokenMapEmbedding.ENCODER.key());
  }

  @Override
  public Optional<Encoder> requiredEncoder() {
    return Optional.of(TokenMapEmbedding.ENCODER);
  }

  @Override
  public Folds folds() {
    return Folds.NEVER;
  }

  @Override
  public Optional<Embedding> embedding(ModelType model, Hyperparameters settings, ItemShape item) {
    long resolution = settings.get(HyperparameterCatalog.RESOLUTION, ModelType.MLP);
    return Optional.of(TokenMapEmbedding.ofResolution(item, (int) resolution));
  }

  @Override
  public Optional<ShapeObstacle> obstacle(ModelType model) {
    return model == ModelType.MLP
        ? Optional.empty()
        : Optional.of(ShapeObstacle.of(CodedReason.of(ReasonCode.MODEL_NOT_FOR_BOXES)));
  }

  @Override
  public NetworkArchitecture architecture(ModelType model, Hyperparameters chosen) {
    return NetworkArchitecture.forDetection(model, chosen);
  }

  @Override
  public Optional<NoveltyFeatures> noveltyFeatures(ItemShape input, Optional<Embedding> embedding) {
    return Optional.empty();
  }

  @Override
  public KindExport export(ItemShape item, Optional<Embedding> embedding) {
    return new PictureExport(picture, item, embedding);
  }

  /** Large pictures are encoded tile by tile. */
  @Override
  public int maxItemSize() {
    return Integer.MAX_VALUE;
  }
}
