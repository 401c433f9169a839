package io.trainyard.data.idx;

import static io.trainyard.data.staging.ClassNumbering.MAX_CLASSES;

import io.trainyard.data.staging.CloseOnFailure;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;

/**
 * Reads the labels of an IDX file by index. All labels are checked to be 0 to 999. Thread-safe;
 * holds only the number of items per label in memory.
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record IdxLabels(IdxFile file, long[] counts) implements Closeable {

  private static final int SCAN_ITEMS = 1 << 14;

  /**
   * Opens a file, compressed or not, and checks its header, its length and every label.
   *
   * @param stagingDir where a gzip file is unpacked until the labels are closed
   * @throws InvalidIdxFileException if it is not a complete IDX file of valid labels
   */
  static IdxLabels open(IdxFileRole role, Path file, Path stagingDir, long maxBytes)
      throws IOException {
    IdxFile opened = IdxFile.open(role, file, stagingDir, maxBytes);
    return CloseOnFailure.get(opened, () -> new IdxLabels(opened, count(opened)));
  }

  IdxFileRole role() {
    return file.header().role();
  }

  long count(int label) {
    return label < counts.length ? counts[label] : 0;
  }

  /** One more than the highest label. */
  int classes() {
    return counts.length;
  }

  int label(long index) throws IOException {
    Objects.checkIndex(index, file.items());
    IdxType type = file.header().type();
    ByteBuffer one = ByteBuffer.allocate(type.bytes());
    file.readAt(index * file.header().itemBytes(), one);
    return type.labelAt(one, 0);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }

  private static long[] count(IdxFile file) throws IOException {
    IdxType type = file.header().type();
    int itemBytes = (int) file.header().itemBytes();
    long[] counts = new long[MAX_CLASSES];
    int highest = 0;
    ByteBuffer block = ByteBuffer.allocate(SCAN_ITEMS * itemBytes);
    for (long first = 0; first < file.items(); first += SCAN_ITEMS) {
      int items = (int) Math.min(SCAN_ITEMS, file.items() - first);
      file.readAt(first * itemBytes, block.clear().limit(items * itemBytes));
      for (int i = 0; i < items; i++) {
        int label = checked(file.header(), first + i, type.labelAt(block, i * itemBytes));
        counts[label]++;
        highest = Math.max(highest, label);
      }
    }
    return Arrays.copyOf(counts, highest + 1);
  }

  private static int checked(IdxHeader header, long index, int label) {
    if (label < 0 || label >= MAX_CLASSES) {
      throw new InvalidIdxFileException(
          header.role(),
          header.bytes() + index * header.itemBytes(),
          "has the label " + label + ", but labels are 0 to " + (MAX_CLASSES - 1));
    }
    return label;
  }
}
