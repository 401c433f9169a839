package io.trainyard.data.picture;

import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.picture.file.HeifPictures;
import io.trainyard.data.picture.file.UnreadablePictureException;
import io.trainyard.system.converter.HeifConverter;

/**
 * A picture converted to an item for a prediction, in the same way as the training pictures of the
 * model: a training picture gives exactly the numbers that the dataset stores.
 *
 * @param item one unsigned byte per number, in the order of the shape
 * @param use how the picture was changed
 */
@SuppressWarnings("ArrayRecordComponent")
public record PredictionItem(byte[] item, PictureUse use) {
  /**
   * Converts a picture file to an item.
   *
   * @param preparation of the model's training data
   * @param invert whether to swap light and dark
   * @param fit whether to cut out the ink
   * @throws InvalidPictureException if the file is not a supported picture, or items of this shape
   *     are not pictures
   */
  public static PredictionItem of(
      byte[] file, ItemShape shape, PicturePreparation preparation, Invert invert, Fit fit) {
    requirePictures(shape);
    try {
      return new PictureConverter(shape, preparation, invert, fit).convert(file);
    } catch (UnreadablePictureException e) {
      throw new InvalidPictureException(e);
    }
  }

  /** Turns HEIC or AVIF into JPEG or PNG with an installed program, which can take long. */
  public static byte[] convertHeif(byte[] file) {
    try {
      return HeifPictures.convert(file, HeifConverter.INSTALLED);
    } catch (UnreadablePictureException e) {
      throw new InvalidPictureException(e);
    }
  }

  boolean hadSize(ItemShape shape) {
    return use.width() == shape.length(1) && use.height() == shape.length(0);
  }

  private static void requirePictures(ItemShape shape) {
    if (shape.pictureChannels() == 0) {
      throw new InvalidPictureException(
          new UnreadablePictureException(
              "does not fit: this model takes items of %s, not rows x columns or rows x columns x 3; send the numbers as JSON"
                  .formatted(shape)));
    }
  }
}
