package io.trainyard.data.item;

import java.io.IOException;
import java.io.RandomAccessFile;

/**
 * The items of several chunks of one split in a file, read one at a time. The file is not mapped
 * into memory, so its pages do not count as memory of the process. Not thread-safe.
 */
final class ChunkFile implements AutoCloseable {
  /** Writes are kept small, because Java copies each into native memory of the same size. */
  private static final int WRITE_BYTES = 64 << 10;

  private final RandomAccessFile file;
  private final Chunk current;

  /**
   * @param sample any chunk of the split
   */
  ChunkFile(RandomAccessFile file, Chunk sample) {
    this.file = file;
    this.current = sample.bufferForOneItem();
  }

  /** Stores a chunk's items under the numbers from {@code firstItem} on. */
  void write(int firstItem, Chunk chunk) throws IOException {
    seek(firstItem);
    byte[] raw = chunk.raw();
    for (int from = 0; from < raw.length; from += WRITE_BYTES) {
      file.write(raw, from, Math.min(WRITE_BYTES, raw.length - from));
    }
  }

  /** Returns a chunk of this item alone, which is valid until the next call. */
  Chunk read(int item) throws IOException {
    seek(item);
    file.readFully(current.raw());
    return current;
  }

  private void seek(int item) throws IOException {
    file.seek((long) item * current.raw().length);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
