package io.trainyard.data.picture.file;

import java.nio.ByteBuffer;
import java.util.Optional;

/** Finds the EXIF data of a picture file: a block in the format of a TIFF header. */
final class ExifBlock {
  private static final int APP1 = 0xE1;

  /** "Exif" and two zeros, which stand before the block in a JPEG. */
  private static final int PREFIX_BYTES = 6;

  private static final int EXIF = 0x45786966;
  private static final int PNG_CHUNK = 0x65584966;

  private ExifBlock() {}

  static Optional<ByteBuffer> in(PictureFormat format, byte[] file) {
    ByteBuffer bytes = ByteBuffer.wrap(file);
    return switch (format) {
      case JPEG -> inJpeg(file, bytes);
      case PNG -> inPng(bytes);
      case WEBP -> inWebp(file, bytes);
      case TIFF -> Optional.of(bytes);
      case GIF, BMP -> Optional.empty();
    };
  }

  private static Optional<ByteBuffer> inJpeg(byte[] bytes, ByteBuffer file) {
    return JpegSegment.in(bytes).stream()
        .filter(segment -> segment.marker() == APP1 && file.getInt(segment.start()) == EXIF)
        .findFirst()
        .map(segment -> part(file, segment.start() + PREFIX_BYTES, segment.end()));
  }

  private static Optional<ByteBuffer> inWebp(byte[] bytes, ByteBuffer file) {
    return WebpChunk.in(bytes).stream()
        .filter(chunk -> chunk.name().equals("EXIF"))
        .findFirst()
        .map(
            chunk -> {
              int skipped = file.getInt(chunk.start()) == EXIF ? PREFIX_BYTES : 0;
              return part(file, chunk.start() + skipped, chunk.end());
            });
  }

  private static Optional<ByteBuffer> inPng(ByteBuffer file) {
    int at = Long.BYTES;
    while (at + Long.BYTES < file.limit() && file.getInt(at + 4) != PngChunkCheck.END) {
      int length = file.getInt(at);
      if (file.getInt(at + 4) == PNG_CHUNK) {
        return Optional.of(part(file, at + Long.BYTES, at + Long.BYTES + length));
      }
      at += PngChunkCheck.CHUNK_OVERHEAD + length;
    }
    return Optional.empty();
  }

  private static ByteBuffer part(ByteBuffer file, int start, int end) {
    return file.slice(start, end - start);
  }
}
