package io.trainyard.store.cassandra;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.Objects;

/**
 * Joins the parts of a blob. Closing it before its end requests no further parts, in contrast to a
 * SequenceInputStream. Not thread-safe.
 */
final class PartInputStream extends InputStream {
  private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

  private final Iterator<ByteBuffer> parts;
  private ByteBuffer part = NOTHING;
  private boolean closed;

  PartInputStream(Iterator<ByteBuffer> parts) {
    this.parts = parts;
  }

  @Override
  public int read() throws IOException {
    return isAtEnd() ? -1 : part.get() & 0xFF;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    Objects.checkFromIndexSize(offset, length, into.length);
    if (length == 0) {
      return 0;
    }
    if (isAtEnd()) {
      return -1;
    }
    int next = Math.min(length, part.remaining());
    part.get(into, offset, next);
    return next;
  }

  private boolean isAtEnd() throws IOException {
    if (closed) {
      throw new IOException("this stream is closed");
    }
    while (!part.hasRemaining() && parts.hasNext()) {
      part = parts.next().duplicate();
    }
    return !part.hasRemaining();
  }

  @Override
  public void close() {
    closed = true;
    part = NOTHING;
  }
}
