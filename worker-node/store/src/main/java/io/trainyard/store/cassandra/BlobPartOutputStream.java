package io.trainyard.store.cassandra;

import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** Cuts a stream into the parts of a blob, of which it holds one in memory. Not thread-safe. */
final class BlobPartOutputStream extends OutputStream {
  private final Consumer<ByteBuffer> parts;
  private ByteBuffer part = ByteBuffer.allocate(BlobPartTable.PART_BYTES);

  /**
   * @param parts receives each part in order; may keep it
   */
  BlobPartOutputStream(Consumer<ByteBuffer> parts) {
    this.parts = parts;
  }

  @Override
  public void write(int value) {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] from, int offset, int length) {
    int done = 0;
    while (done < length) {
      int next = Math.min(length - done, part.remaining());
      part.put(from, offset + done, next);
      done += next;
      if (!part.hasRemaining()) {
        finishPart();
      }
    }
  }

  private void finishPart() {
    parts.accept(part.flip());
    part = ByteBuffer.allocate(BlobPartTable.PART_BYTES);
  }

  @Override
  public void close() {
    if (part.position() > 0) {
      finishPart();
    }
  }
}
