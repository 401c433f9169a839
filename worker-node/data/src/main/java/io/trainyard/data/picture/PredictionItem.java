package io.trainyard.data.picture;

import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.internal.converter.HeifConverter;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.picture.file.DecodedPicture;
import io.trainyard.data.picture.file.HeifPictures;
import io.trainyard.data.picture.file.PictureDecoder;
import io.trainyard.data.picture.file.RgbPixels;
import io.trainyard.data.picture.file.UnreadablePictureException;
import java.util.function.Function;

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
   * @param shape shape of the model's items
   * @param preparation of the model's training data
   * @param invert whether to swap light and dark; {@code AUTO} does it only for drawings on light
   *     paper
   * @param fit how to fit the picture; {@code AUTO} and {@code WHOLE} do it like the training data,
   *     except that {@code AUTO} cuts out drawings; {@code INK} does so for all items with one
   *     channel
   * @throws InvalidPictureException if the file is not a supported picture, or items of this shape
   *     are not pictures
   */
  public static PredictionItem of(
      byte[] file, ItemShape shape, PicturePreparation preparation, Invert invert, Fit fit) {
    int channels = channels(shape);
    boolean drawing =
        preparation.fit() == PicturePreparation.Fit.DRAWING || (fit == Fit.INK && channels == 1);
    PicturePreparation.Fit used = drawing ? PicturePreparation.Fit.DRAWING : preparation.fit();
    Function<DecodedPicture, PredictionItem> reduce =
        picture ->
            drawing
                ? DrawingItemConverter.prepare(picture, shape, invert, fit)
                : prepare(picture, shape, used, invert == Invert.YES);
    try {
      PicturePreparation decoding = new PicturePreparation(used, preparation.white());
      return PictureDecoder.decode(file, decoding, PictureDecoder.HeaderCheck.NONE, reduce);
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

  private static int channels(ItemShape shape) {
    if (shape.pictureChannels() == 0) {
      throw new InvalidPictureException(
          new UnreadablePictureException(
              "does not fit: this model takes items of %s, not rows x columns or rows x columns x 3; send the numbers as JSON"
                  .formatted(shape)));
    }
    return shape.pictureChannels();
  }

  private static PredictionItem prepare(
      DecodedPicture picture, ItemShape shape, PicturePreparation.Fit fit, boolean inverted) {
    PictureSize size = new PictureSize(shape.length(0), shape.length(1));
    RgbPixels fitted = PictureScaling.fit(fit, size, picture.pixels());
    byte[] item = shape.pictureChannels() == 1 ? fitted.grey() : fitted.rgb().clone();
    for (int i = 0; inverted && i < item.length; i++) {
      item[i] = (byte) ~item[i];
    }
    return new PredictionItem(
        item, new PictureUse(picture.width(), picture.height(), inverted, false));
  }
}
