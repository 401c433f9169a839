package io.trainyard.data.picture.file;

import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Finds where the EXIF data of a picture file starts. The library's readers of whole files are not
 * used, because they also unpack other metadata, without a limit.
 */
final class ExifBlock {
  private static final int APP1 = 0xE1;

  /** "Exif" and two zeros, which stand before the block in a JPEG. */
  private static final int PREFIX_BYTES = 6;

  private static final int EXIF = 0x45786966;
  private static final int PNG_CHUNK = 0x65584966;

  private ExifBlock() {}

  static Optional<Integer> startIn(PictureFormat format, byte[] file) {
    ByteBuffer bytes = ByteBuffer.wrap(file);
    return switch (format) {
      case JPEG ->
          JpegSegment.in(file)
              .takeWhile(segment -> !segment.pixelsBegun())
              .filter(segment -> segment.marker() == APP1 && bytes.getInt(segment.start()) == EXIF)
              .findFirst()
              .map(segment -> segment.start() + PREFIX_BYTES);
      case WEBP ->
          WebpChunk.in(file).stream()
              .filter(chunk -> chunk.name().equals("EXIF"))
              .findFirst()
              .map(
                  chunk ->
                      chunk.start() + (bytes.getInt(chunk.start()) == EXIF ? PREFIX_BYTES : 0));
      case PNG -> startInPng(bytes);
      case TIFF -> Optional.of(0);
      case GIF, BMP -> Optional.empty();
    };
  }

  private static Optional<Integer> startInPng(ByteBuffer file) {
    int at = Long.BYTES;
    while (at + Long.BYTES < file.limit() && file.getInt(at + 4) != PngChunkCheck.END) {
      if (file.getInt(at + 4) == PNG_CHUNK) {
        return Optional.of(at + Long.BYTES);
      }
      at += PngChunkCheck.CHUNK_OVERHEAD + file.getInt(at);
    }
    return Optional.empty();
  }
}
