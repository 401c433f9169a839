package io.trainyard.engine.picture;

import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.encoder.PictureEmbedding;

/**
 * Whether to use a pretrained encoder for pictures. The choice of a model before a run and the
 * findings after it both follow this rule, so that they cannot contradict each other.
 */
enum PictureAdvice {
  PRETRAINED,
  /** The network trains from scratch, because an encoder recognises nothing in so few pixels. */
  TOO_SMALL,
  /** The network trains from scratch, because the encoders were pretrained on photos. */
  DRAWINGS,
  /**
   * The network trains from scratch, because encoding so many tiny or grey pictures is slow and
   * gains little.
   */
  ENOUGH_PLAIN_PICTURES;

  private static final int MIN_PIXELS = 24;
  private static final int TINY_PIXELS = 48;
  private static final int MANY_PICTURES = 5_000;

  /** If the accurate encoder would take longer, the fast one is chosen. */
  private static final int MAX_ENCODING_SECONDS = 300;

  static PictureAdvice of(ItemShape picture, PicturePreparation.Fit fit, long trainingItems) {
    int side = Math.max(picture.length(0), picture.length(1));
    if (side < MIN_PIXELS) {
      return TOO_SMALL;
    }
    if (fit == PicturePreparation.Fit.DRAWING) {
      return DRAWINGS;
    }
    boolean plain = picture.pictureChannels() == 1 || side < TINY_PIXELS;
    return plain && trainingItems >= MANY_PICTURES ? ENOUGH_PLAIN_PICTURES : PRETRAINED;
  }

  /**
   * Returns the accurate encoder, unless these workers would need too long for it.
   *
   * @param items the number of items in all splits
   */
  static Encoder encoderFor(ItemShape picture, long items, int workers) {
    return new PictureEmbedding(Encoder.DINOV2_SMALL, picture).seconds(items, workers)
            <= MAX_ENCODING_SECONDS
        ? Encoder.DINOV2_SMALL
        : Encoder.RESNET18;
  }
}
