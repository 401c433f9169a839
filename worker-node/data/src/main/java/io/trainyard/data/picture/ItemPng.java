package io.trainyard.data.picture;

import io.trainyard.data.item.ItemShape;
import io.trainyard.data.picture.file.RgbPixels;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import javax.imageio.ImageIO;
import javax.imageio.stream.ImageOutputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;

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
    return Optional.of(encode(pixels));
  }

  static byte[] encode(RgbPixels pixels) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    // By default, ImageIO would create a temporary file for each picture.
    try (ImageOutputStream png = new MemoryCacheImageOutputStream(out)) {
      ImageIO.write(image(pixels), "png", png);
    }
    return out.toByteArray();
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
    BufferedImage image =
        new BufferedImage(pixels.columns(), pixels.rows(), BufferedImage.TYPE_3BYTE_BGR);
    image.getRaster().setDataElements(0, 0, pixels.columns(), pixels.rows(), pixels.rgb());
    return image;
  }
}
