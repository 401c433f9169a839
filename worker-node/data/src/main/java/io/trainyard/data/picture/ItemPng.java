package io.trainyard.data.picture;

import io.trainyard.data.item.ItemShape;
import io.trainyard.data.picture.file.RgbPixels;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import javax.imageio.ImageIO;

/** Converts items back to pictures for display. */
final class ItemPng {
  private ItemPng() {}

  /**
   * Returns the item as a PNG, scaled down to at most so many pixels per side.
   *
   * @param item its bytes, one per number
   * @return empty if the item is not a picture: rows x columns with one or three channels
   */
  static Optional<byte[]> encodePng(ItemShape shape, ByteBuffer item, int maxSide)
      throws IOException {
    if (shape.pictureChannels() == 0) {
      return Optional.empty();
    }
    RgbPixels pixels = pixels(shape, item);
    int longer = Math.max(pixels.rows(), pixels.columns());
    if (longer > maxSide) {
      int rows = Math.max(1, pixels.rows() * maxSide / longer);
      int columns = Math.max(1, pixels.columns() * maxSide / longer);
      pixels = PictureScaling.resize(new PictureSize(rows, columns), pixels);
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ImageIO.write(image(pixels), "png", out);
    return Optional.of(out.toByteArray());
  }

  private static RgbPixels pixels(ItemShape shape, ByteBuffer item) {
    int rows = shape.length(0);
    int columns = shape.length(1);
    int channels = shape.pictureChannels();
    byte[] rgb = new byte[rows * columns * RgbPixels.CHANNELS];
    for (int i = 0; i < rgb.length; i++) {
      int pixel = i / RgbPixels.CHANNELS;
      rgb[i] = item.get(channels == 1 ? pixel : i);
    }
    return new RgbPixels(rows, columns, rgb);
  }

  private static BufferedImage image(RgbPixels pixels) {
    int[] samples = new int[pixels.rgb().length];
    Arrays.setAll(samples, i -> pixels.rgb()[i] & 0xFF);
    BufferedImage image =
        new BufferedImage(pixels.columns(), pixels.rows(), BufferedImage.TYPE_INT_RGB);
    image.getRaster().setPixels(0, 0, pixels.columns(), pixels.rows(), samples);
    return image;
  }
}
