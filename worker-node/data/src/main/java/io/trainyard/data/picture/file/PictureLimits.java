package io.trainyard.data.picture.file;

import io.trainyard.contract.dataset.ImportNote;
import java.io.IOException;
import java.nio.ByteBuffer;
import javax.imageio.ImageReader;
import javax.imageio.ImageTypeSpecifier;

/** Limits that keep memory and time small, whatever a picture file claims to contain. */
final class PictureLimits {
  static final long MAX_PIXELS = 64_000_000;

  /** JPEGs with one scan are decoded line by line. Phones have up to 201 million pixels. */
  private static final long MAX_JPEG_PIXELS = 210_000_000;

  /** The limit for JPEGs with several scans, which take up to 6 bytes of native memory a pixel. */
  private static final long MAX_SCANNED_PIXELS = 32_000_000;

  /** WebP is decoded in Java, which takes several times as long. */
  private static final long MAX_WEBP_PIXELS = 16_000_000;

  /** Ordinary JPEGs have about ten scans. */
  private static final int MAX_SCANS = 200;

  /** The bytes of the length, the type and the checksum of a chunk. */
  static final int PNG_CHUNK_OVERHEAD = 12;

  static final int PNG_END = 0x49454E44;

  private static final int PNG_HEADER = 0x49484452;

  private static final long MAX_TIFF_BLOCK_BYTES = 64L << 20;

  private PictureLimits() {}

  /** Checks what the decoders trust, before they decode a pixel. */
  static void checkStructure(PictureFormat format, byte[] file)
      throws IOException, UnreadablePictureException {
    switch (format) {
      case PNG -> checkPng(file);
      case JPEG -> checkJpeg(file);
      case TIFF -> checkTiff(file);
      case GIF, BMP, WEBP -> {}
    }
  }

  static void checkSize(PictureFormat format, byte[] file, long columns, long rows)
      throws UnreadablePictureException {
    long most =
        switch (format) {
          case WEBP -> MAX_WEBP_PIXELS;
          case JPEG -> JpegSegment.hasSeveralScans(file) ? MAX_SCANNED_PIXELS : MAX_JPEG_PIXELS;
          default -> MAX_PIXELS;
        };
    checkSize(columns, rows, most);
  }

  static void checkSize(long columns, long rows, long most) throws UnreadablePictureException {
    if (columns < 1 || rows < 1 || columns > most || columns * rows > most) {
      throw new UnreadablePictureException(ImportNote.FAULT_PIXELS, columns, rows, most);
    }
  }

  /** Rejects files that would occupy the decoder for very long. */
  private static void checkJpeg(byte[] file) throws UnreadablePictureException {
    long scans =
        JpegSegment.in(file)
            .filter(segment -> segment.marker() == JpegSegment.START_OF_SCAN)
            .count();
    if (scans > MAX_SCANS) {
      throw new UnreadablePictureException(
          "is a JPEG with more than " + MAX_SCANS + " scans: export it again");
    }
  }

  /**
   * Checks the chunks, because the decoder would allocate as much memory as a chunk claims to need.
   */
  private static void checkPng(byte[] file) throws UnreadablePictureException {
    ByteBuffer bytes = ByteBuffer.wrap(file).position(Long.BYTES);
    if (bytes.remaining() < PNG_CHUNK_OVERHEAD + Long.BYTES
        || bytes.getInt(bytes.position() + 4) != PNG_HEADER) {
      throw new UnreadablePictureException("is a PNG without a header");
    }
    int first = bytes.position() + Long.BYTES;
    checkSize(
        PictureFormat.PNG,
        file,
        Integer.toUnsignedLong(bytes.getInt(first)),
        Integer.toUnsignedLong(bytes.getInt(first + 4)));
    while (bytes.remaining() >= PNG_CHUNK_OVERHEAD) {
      int at = bytes.position();
      long length = Integer.toUnsignedLong(bytes.getInt());
      if (length > bytes.remaining() - Long.BYTES) {
        throw new UnreadablePictureException(
            "is cut off or damaged: a part of the PNG at byte " + at + " is longer than the file");
      }
      bytes.position(at + PNG_CHUNK_OVERHEAD + (int) length);
      if (bytes.getInt(at + 4) == PNG_END) {
        return; // Some programs leave old data behind it.
      }
    }
  }

  /**
   * Checks the size of the strips or tiles, because the decoder holds one of them completely in
   * memory, however large the header claims it to be.
   */
  private static void checkTiff(byte[] file) throws IOException, UnreadablePictureException {
    ImageReader reader = PictureFormat.TIFF.reader();
    try {
      reader.setInput(new PictureInput(PictureFormat.TIFF, file), true, true);
      if (tiffBlockBytes(reader) > MAX_TIFF_BLOCK_BYTES) {
        throw new UnreadablePictureException(
            "is a TIFF with parts of more than "
                + (MAX_TIFF_BLOCK_BYTES >> 20)
                + " MB: export it as JPEG or PNG");
      }
    } finally {
      reader.dispose();
    }
  }

  /** The result is a double, because the product may exceed the largest long. */
  static double tiffBlockBytes(ImageReader reader) throws IOException {
    long rows = Integer.toUnsignedLong(reader.getTileHeight(0));
    long columns = Integer.toUnsignedLong(reader.getTileWidth(0));
    long usedRows = reader.isImageTiled(0) ? rows : Math.min(rows, reader.getHeight(0));
    return (double) usedRows * columns * tiffPixelBytes(reader);
  }

  static long tiffPixelBytes(ImageReader reader) throws IOException {
    ImageTypeSpecifier pixel = reader.getRawImageType(0);
    int bandBytes = Math.max(1, pixel.getBitsPerBand(0) / Byte.SIZE);
    return (long) pixel.getNumBands() * bandBytes;
  }
}
