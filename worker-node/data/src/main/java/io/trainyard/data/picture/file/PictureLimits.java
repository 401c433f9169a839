package io.trainyard.data.picture.file;

import io.trainyard.contract.dataset.ImportNote;
import java.io.IOException;

/** Limits that keep memory and time small, whatever a picture file claims to contain. */
final class PictureLimits {
  static final long MAX_PIXELS = 64_000_000;

  /** JPEGs with one scan are decoded line by line. Phones have up to 201 million pixels. */
  private static final long MAX_JPEG_PIXELS = 210_000_000;

  /** The limit for JPEGs with several scans, which take up to 6 bytes of native memory a pixel. */
  private static final long MAX_SCANNED_PIXELS = 32_000_000;

  /** WebP is decoded in Java, which takes several times as long. */
  private static final long MAX_WEBP_PIXELS = 16_000_000;

  private PictureLimits() {}

  /** Checks what the decoders trust, before they decode a pixel. */
  static void checkStructure(PictureFormat format, byte[] file)
      throws IOException, UnreadablePictureException {
    switch (format) {
      case PNG -> PngChunkCheck.check(file);
      case JPEG -> JpegScans.check(file);
      case TIFF -> TiffBlockCheck.check(file);
      case GIF, BMP, WEBP -> {}
    }
  }

  static void checkSize(PictureFormat format, byte[] file, long columns, long rows)
      throws UnreadablePictureException {
    long most =
        switch (format) {
          case WEBP -> MAX_WEBP_PIXELS;
          case JPEG -> JpegScans.areSeveral(file) ? MAX_SCANNED_PIXELS : MAX_JPEG_PIXELS;
          default -> MAX_PIXELS;
        };
    checkSize(columns, rows, most);
  }

  static void checkSize(long columns, long rows, long most) throws UnreadablePictureException {
    if (columns < 1 || rows < 1 || columns > most || columns * rows > most) {
      throw new UnreadablePictureException(ImportNote.FAULT_PIXELS, columns, rows, most);
    }
  }
}
