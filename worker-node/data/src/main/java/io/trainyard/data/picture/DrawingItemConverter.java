package io.trainyard.data.picture;

import io.trainyard.contract.model.PictureUse;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.picture.file.ChannelPixels;
import io.trainyard.data.picture.file.DecodedPicture;

/**
 * Prepares pictures for models of handwritten digits: like MNIST, the items have light ink on a
 * dark background. A picture that already has the right size is not moved or scaled.
 */
final class DrawingItemConverter {
  private DrawingItemConverter() {}

  /**
   * Converts a picture to an item.
   *
   * @param invert {@code AUTO} swaps light and dark for items with one channel if the picture's
   *     border is light
   * @param fit {@code AUTO} normalises drawings (one channel, plain border) like MNIST, and scales
   *     other pictures as a whole
   */
  static PredictionItem prepare(DecodedPicture picture, ItemShape shape, Invert invert, Fit fit) {
    int rows = shape.length(0);
    int columns = shape.length(1);
    boolean single = shape.pictureChannels() == 1;
    ChannelPixels grey = ChannelPixels.grey(picture.pixels());
    boolean inverted =
        invert == Invert.AUTO ? single && hasLightBorder(grey) : invert == Invert.YES;
    ChannelPixels adjusted = inverted ? grey.inverted() : grey;
    boolean asIs = grey.width() == columns && grey.height() == rows;
    boolean ink =
        single
            && (fit == Fit.INK
                || (fit == Fit.AUTO && !asIs && DrawingNormalizer.isDrawing(adjusted)));
    byte[] item = new byte[shape.size()];
    if (ink) {
      put(DrawingNormalizer.normalize(adjusted, columns, rows), item, 0, 1);
    } else {
      for (int c = 0; c < shape.pictureChannels(); c++) {
        ChannelPixels channel = single ? grey : ChannelPixels.of(picture.pixels(), c);
        ChannelPixels shown = inverted ? channel.inverted() : channel;
        put(fitWhole(shown, columns, rows), item, c, shape.pictureChannels());
      }
    }
    return new PredictionItem(
        item, new PictureUse(picture.width(), picture.height(), inverted, ink));
  }

  static boolean hasLightBorder(ChannelPixels channel) {
    return channel.borderMedian() > ChannelPixels.WHITE / 2;
  }

  /**
   * Scales the picture to the largest size that fits, keeping its proportions, and fills the rest
   * with the colour of its border.
   */
  private static ChannelPixels fitWhole(ChannelPixels channel, int columns, int rows) {
    if (channel.width() == columns && channel.height() == rows) {
      return channel;
    }
    double scale = Math.min((double) columns / channel.width(), (double) rows / channel.height());
    int width = Math.max(1, Math.min(columns, (int) Math.round(channel.width() * scale)));
    int height = Math.max(1, Math.min(rows, (int) Math.round(channel.height() * scale)));
    return DrawingNormalizer.placeOnBackground(
        channel.scaled(width, height),
        columns,
        rows,
        (columns - width) / 2,
        (rows - height) / 2,
        channel.borderMedian());
  }

  private static void put(ChannelPixels plane, byte[] item, int channel, int channels) {
    for (int i = 0; i < plane.values().length; i++) {
      item[i * channels + channel] = (byte) Math.round(plane.values()[i]);
    }
  }
}
