package io.trainyard.data.picture.file;

import java.io.IOException;
import javax.imageio.ImageReader;
import javax.imageio.ImageTypeSpecifier;

/**
 * Checks the size of a TIFF's strips or tiles, because the decoder holds one of them completely in
 * memory, however large the header claims it to be.
 */
final class TiffBlockCheck {
  private static final long MAX_BYTES = 64L << 20;

  private TiffBlockCheck() {}

  static void check(byte[] file) throws IOException, UnreadablePictureException {
    ImageReader reader = PictureFormat.TIFF.reader();
    try {
      reader.setInput(new PictureInput(PictureFormat.TIFF, file), true, true);
      if (blockBytes(reader) > MAX_BYTES) {
        throw new UnreadablePictureException(
            "is a TIFF with parts of more than "
                + (MAX_BYTES >> 20)
                + " MB: export it as JPEG or PNG");
      }
    } finally {
      reader.dispose();
    }
  }

  /** The result is a double, because the product may exceed the largest long. */
  static double blockBytes(ImageReader reader) throws IOException {
    long rows = Integer.toUnsignedLong(reader.getTileHeight(0));
    long columns = Integer.toUnsignedLong(reader.getTileWidth(0));
    long usedRows = reader.isImageTiled(0) ? rows : Math.min(rows, reader.getHeight(0));
    return (double) usedRows * columns * pixelBytes(reader);
  }

  static long pixelBytes(ImageReader reader) throws IOException {
    ImageTypeSpecifier pixel = reader.getRawImageType(0);
    int bandBytes = Math.max(1, pixel.getBitsPerBand(0) / Byte.SIZE);
    return (long) pixel.getNumBands() * bandBytes;
  }
}
