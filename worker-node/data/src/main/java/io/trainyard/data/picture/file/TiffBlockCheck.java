package io.trainyard.data.picture.file;

import java.nio.ByteBuffer;

/**
 * Checks the size of a TIFF's strips or tiles, because the decoder holds one of them completely in
 * memory, however large the header claims it to be.
 */
final class TiffBlockCheck {
  private static final long MAX_BYTES = 64L << 20;
  private static final int WIDTH = 256;
  private static final int HEIGHT = 257;
  private static final int BITS = 258;
  private static final int SAMPLES = 277;
  private static final int ROWS_PER_STRIP = 278;
  private static final int TILE_WIDTH = 322;
  private static final int TILE_HEIGHT = 323;

  private TiffBlockCheck() {}

  static void check(byte[] file) throws UnreadablePictureException {
    TiffDirectory directory = new TiffDirectory(ByteBuffer.wrap(file));
    long height = directory.value(HEIGHT, 0);
    long rows =
        directory.value(TILE_HEIGHT, Math.min(height, directory.value(ROWS_PER_STRIP, height)));
    long columns = directory.value(TILE_WIDTH, directory.value(WIDTH, 0));
    long pixelBytes =
        directory.value(SAMPLES, 1) * Math.max(1, directory.value(BITS, 1) / Byte.SIZE);
    // A double, because the product may exceed the largest long.
    if ((double) rows * columns * pixelBytes > MAX_BYTES) {
      throw new UnreadablePictureException(
          "is a TIFF with parts of more than "
              + (MAX_BYTES >> 20)
              + " MB: export it as JPEG or PNG");
    }
  }
}
