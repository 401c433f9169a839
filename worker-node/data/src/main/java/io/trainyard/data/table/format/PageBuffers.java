package io.trainyard.data.table.format;

import io.trainyard.data.staging.DatasetErrors;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/**
 * Holds the pages of one Parquet table. DuckDB writes pages of 100 MB and larger dictionaries, so a
 * large page lies in a mapped temporary file instead of the heap. Not thread-safe.
 */
final class PageBuffers {
  private static final int MAX_HEAP_BYTES = 16 << 20;
  private static final int PIECE_BYTES = 1 << 16;

  private final String name;
  private final Path folder;
  private final long maxBytes;

  /** What is left for large pages. They count twice: packed and unpacked. */
  private long room;

  PageBuffers(String name, Path folder, long maxBytes) {
    this.name = name;
    this.folder = folder;
    this.maxBytes = maxBytes;
    this.room = 2 * maxBytes;
  }

  /** Reads exactly so many bytes. Throws INVALID_DATASET beforehand if they are too many. */
  ByteBuffer read(InputStream in, int size) throws IOException {
    if (size <= MAX_HEAP_BYTES) {
      return onHeap(in, size);
    }
    room -= size;
    if (size > maxBytes || room < 0) {
      throw TableLimits.tooLarge(name, maxBytes);
    }
    try (FileChannel file = ScratchChannel.open(folder, "page-")) {
      for (int left = size; left > 0; left -= PIECE_BYTES) {
        write(onHeap(in, Math.min(left, PIECE_BYTES)), file);
      }
      return file.map(FileChannel.MapMode.READ_ONLY, 0, size);
    }
  }

  /** A full disk must not be reported as damage of the table. */
  private void write(ByteBuffer piece, FileChannel file) {
    try {
      while (piece.hasRemaining()) {
        file.write(piece);
      }
    } catch (IOException e) {
      throw DatasetErrors.invalidFile(name + " cannot be unpacked: " + e.getMessage(), e);
    }
  }

  private static ByteBuffer onHeap(InputStream in, int size) throws IOException {
    byte[] bytes = new byte[size];
    if (in.readNBytes(bytes, 0, size) < size) {
      throw new EOFException("a page is shorter than its header says");
    }
    return ByteBuffer.wrap(bytes);
  }
}
