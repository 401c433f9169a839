package io.trainyard.data.picture.file;

import java.nio.ByteBuffer;

/**
 * Checks a PNG's chunks before it is decoded, because the decoder would allocate as much memory as
 * a chunk claims to need.
 */
final class PngChunkCheck {
  /** The bytes of the length, the type and the checksum of a chunk. */
  static final int CHUNK_OVERHEAD = 12;

  static final int END = 0x49454E44;

  private static final int HEADER = 0x49484452;

  private PngChunkCheck() {}

  static void check(byte[] file) throws UnreadablePictureException {
    ByteBuffer bytes = ByteBuffer.wrap(file).position(Long.BYTES);
    if (bytes.remaining() < CHUNK_OVERHEAD + Long.BYTES
        || bytes.getInt(bytes.position() + 4) != HEADER) {
      throw new UnreadablePictureException("is a PNG without a header");
    }
    int first = bytes.position() + Long.BYTES;
    PictureLimits.checkSize(
        PictureFormat.PNG,
        file,
        Integer.toUnsignedLong(bytes.getInt(first)),
        Integer.toUnsignedLong(bytes.getInt(first + 4)));
    while (bytes.remaining() >= CHUNK_OVERHEAD) {
      int at = bytes.position();
      long length = Integer.toUnsignedLong(bytes.getInt());
      if (length > bytes.remaining() - Long.BYTES) {
        throw new UnreadablePictureException(
            "is cut off or damaged: a part of the PNG at byte " + at + " is longer than the file");
      }
      bytes.position(at + CHUNK_OVERHEAD + (int) length);
      if (bytes.getInt(at + 4) == END) {
        return; // Some programs leave old data behind it.
      }
    }
  }
}
