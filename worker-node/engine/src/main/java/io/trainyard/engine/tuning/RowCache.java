package io.trainyard.engine.tuning;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Keeps a row of floats for each item in a file, so that memory does not grow with the items. Not
 * thread-safe.
 */
final class RowCache implements AutoCloseable {
  private final RandomAccessFile file;
  private final ByteBuffer row;
  private final Map<Integer, Integer> slots = new HashMap<>();

  RowCache(RandomAccessFile file, int size) {
    this.file = file;
    this.row = ByteBuffer.allocate(size * Float.BYTES).order(ByteOrder.nativeOrder());
  }

  /** Returns those of the positions that have no row yet. */
  int[] missing(int[] positions) {
    return IntStream.of(positions).filter(position -> !slots.containsKey(position)).toArray();
  }

  void put(int position, float[] values) {
    slots.putIfAbsent(position, slots.size());
    row.asFloatBuffer().put(values);
    try {
      seek(position);
      file.write(row.array());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  float[] get(int position) {
    try {
      seek(position);
      file.readFully(row.array());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    float[] values = new float[row.capacity() / Float.BYTES];
    row.asFloatBuffer().get(values);
    return values;
  }

  private void seek(int position) throws IOException {
    file.seek((long) Objects.requireNonNull(slots.get(position)) * row.capacity());
  }

  void clear() {
    slots.clear();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
