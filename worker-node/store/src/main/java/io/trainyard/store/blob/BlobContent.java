package io.trainyard.store.blob;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/**
 * Bytes that are made while they are stored, because they are too many for the memory. They are
 * written several times, and must be the same each time.
 */
@FunctionalInterface
public interface BlobContent {
  void writeTo(OutputStream out) throws IOException;

  /** Does not move the buffer's position, and copies only a few bytes at a time. */
  static BlobContent of(ByteBuffer bytes) {
    return out -> {
      ByteBuffer rest = bytes.duplicate();
      byte[] piece = new byte[Math.min(rest.remaining(), 1 << 16)];
      while (rest.hasRemaining()) {
        int length = Math.min(rest.remaining(), piece.length);
        rest.get(piece, 0, length);
        out.write(piece, 0, length);
      }
    };
  }
}
