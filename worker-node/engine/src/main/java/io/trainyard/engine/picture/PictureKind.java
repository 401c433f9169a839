package io.trainyard.engine.picture;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.PicturePreparationFinder;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.encoder.PictureEmbedding;
import io.trainyard.engine.export.KindExport;
import io.trainyard.engine.kind.ModelAdvice;
import io.trainyard.engine.kind.ModelAdvice.Approach;
import io.trainyard.engine.kind.ModelKind;
import io.trainyard.engine.novelty.FeatureSlice;
import io.trainyard.engine.novelty.NoveltyFeatures;
import io.trainyard.engine.novelty.PictureSketch;
import io.trainyard.engine.picture.export.PictureExport;
import java.util.Optional;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The models of pictures, and of plain items of any shape.
 *
 * @param picture null for MNIST, IDX files and older datasets
 */
public record PictureKind(@Nullable PicturePreparation picture) implements ModelKind {
  /**
   * A worker does not know how many workers there are, and assumes the number in a local cluster.
   */
  private static final int USUAL_WORKERS = 2;

  private static final int MIN_PIXELS = 24;
  private static final int TINY_PIXELS = 48;
  private static final int MANY_PICTURES = 5_000;

  /** If the accurate encoder would take longer, the fast one is chosen. */
  private static final int MAX_ENCODING_SECONDS = 300;

  @Override
  public ModelAdvice advice(DatasetView view, DatasetManifest manifest, IntSupplier workers) {
    ItemShape item = new ItemShape(view.itemShape());
    if (item.pictureChannels() == 0 || manifest.numberFormat() != NumberFormat.BYTE) {
      return fromScratch(ReasonCode.CHOSE_FOR_OTHER_ITEMS);
    }
    return reasonAgainstEncoder(
            item, PicturePreparationFinder.of(manifest).fit(), view.trainingItems())
        .map(PictureKind::fromScratch)
        .orElseGet(() -> forPhotos(item, view.items(), workers.getAsInt()));
  }

  /**
   * Returns why a network should train from scratch, or empty if a pretrained encoder is better.
   * The choice of a model before a run and the findings after it both follow this rule, so that
   * they cannot contradict each other.
   */
  private static Optional<ReasonCode> reasonAgainstEncoder(
      ItemShape picture, PicturePreparation.Fit fit, long trainingItems) {
    int side = Math.max(picture.length(0), picture.length(1));
    if (side < MIN_PIXELS) {
      // An encoder recognises nothing in so few pixels.
      return Optional.of(ReasonCode.CHOSE_FOR_OTHER_ITEMS);
    }
    if (fit == PicturePreparation.Fit.DRAWING) {
      // The encoders were pretrained on photos.
      return Optional.of(ReasonCode.CHOSE_FOR_DRAWINGS);
    }
    // Encoding many tiny or grey pictures is slow and gains little.
    boolean plain = picture.pictureChannels() == 1 || side < TINY_PIXELS;
    return plain && trainingItems >= MANY_PICTURES
        ? Optional.of(ReasonCode.CHOSE_FOR_PLAIN_PICTURES)
        : Optional.empty();
  }

  /**
   * Returns the accurate encoder, unless these workers would need too long for it.
   *
   * @param items the number of items in all splits
   */
  private static Encoder encoderFor(ItemShape picture, long items, int workers) {
    return new PictureEmbedding(Encoder.DINOV2_SMALL, picture).seconds(items, workers)
            <= MAX_ENCODING_SECONDS
        ? Encoder.DINOV2_SMALL
        : Encoder.RESNET18;
  }

  private static ModelAdvice fromScratch(ReasonCode reason) {
    return ModelAdvice.of(Approach.FROM_SCRATCH, reason);
  }

  private static ModelAdvice forPhotos(ItemShape item, long items, int workers) {
    Encoder accurate = Encoder.DINOV2_SMALL;
    Encoder fast = Encoder.RESNET18;
    if (encoderFor(item, items, workers) == accurate) {
      return ModelAdvice.pretrained(accurate, fast, ReasonCode.CHOSE_PHOTO_ENCODER, accurate.key());
    }
    int minutes =
        (int) Math.round(new PictureEmbedding(accurate, item).seconds(items, workers) / 60);
    return ModelAdvice.pretrained(
        fast, accurate, ReasonCode.CHOSE_FAST_ENCODER, fast.key(), accurate.key(), minutes);
  }

  @Override
  public Folds folds() {
    return Folds.WITH_ENCODER;
  }

  @Override
  public Optional<Embedding> embedding(ModelType model, Hyperparameters settings, ItemShape item) {
    return Encoder.of(settings).map(encoder -> new PictureEmbedding(encoder, item));
  }

  @Override
  public Optional<NoveltyFeatures> noveltyFeatures(ItemShape input, Optional<Embedding> embedding) {
    return PictureSketch.forShape(input)
        .map(NoveltyFeatures.class::cast)
        .or(() -> FeatureSlice.whole(input));
  }

  @Override
  public boolean offers(Encoder.Input input, ItemShape item) {
    return input == Encoder.Input.PICTURES && item.pictureChannels() > 0;
  }

  @Override
  public boolean canAugment(ItemShape item) {
    return item.rank() == 2 || item.rank() == 3;
  }

  @Override
  public boolean showsNearestItems() {
    return true;
  }

  /** Only embeddings have useful centroids. The mean of a class's pixels says nothing. */
  @Override
  public boolean hasClassCentroids(ItemShape input) {
    return input.rank() == 1;
  }

  @Override
  public Optional<Encoder> helpfulEncoder(ItemShape input, long trainingItems, long items) {
    boolean photos =
        picture != null
            && input.pictureChannels() > 0
            && reasonAgainstEncoder(input, picture.fit(), trainingItems).isEmpty();
    return photos ? Optional.of(encoderFor(input, items, USUAL_WORKERS)) : Optional.empty();
  }

  /** Without a preparation, pictures must already have the size of the items. */
  @Override
  public KindExport export(ItemShape item, Optional<Embedding> embedding) {
    PicturePreparation known =
        picture == null
            ? new PicturePreparation(
                PicturePreparation.Fit.STRETCH, null, null, null, null, null, null)
            : picture;
    return new PictureExport(known, item, embedding);
  }
}
