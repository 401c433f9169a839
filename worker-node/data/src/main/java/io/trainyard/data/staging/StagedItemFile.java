package io.trainyard.data.staging;

import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.origin.OriginFile;
import io.trainyard.system.file.PatientFiles;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import org.apache.commons.io.IOUtils;
import org.jspecify.annotations.Nullable;

/**
 * A temporary file of items: first written item by item, then read in any order. Only the classes
 * of the items are in memory, two bytes for each. One thread writes. Closing it deletes the file.
 */
final class StagedItemFile implements Closeable {
  private static final int BUFFER = 1 << 16;

  private final Path file;
  private final StagingLimits limits;
  private final OutputStream out;
  private final OriginFile origins;
  private final long[] counts = new long[ClassNumbering.MAX_CLASSES];
  private @Nullable FileChannel reading;
  private short[] labels = new short[1024];
  private int items;
  private long bytes;
  private long originBytes;

  StagedItemFile(Path folder, StagingLimits limits) throws IOException {
    this.file = Files.createTempFile(folder, "items-", ".staged");
    this.limits = limits;
    this.origins = new OriginFile(folder);
    this.out = new BufferedOutputStream(Files.newOutputStream(file), BUFFER);
  }

  /**
   * @param label the number of its class in the order of appearance
   * @throws io.trainyard.contract.error.TrainyardException INVALID_DATASET if the file would exceed
   *     its limit
   */
  void add(int label, byte[] item) throws IOException {
    long before = bytes;
    bytes += item.length;
    limits.check(before, bytes);
    out.write(item);
    if (items == labels.length) {
      labels = Arrays.copyOf(labels, Math.addExact(items, items / 2));
    }
    labels[items++] = (short) label;
    counts[label]++;
  }

  void add(ItemOrigin origin) throws IOException {
    long before = originBytes;
    originBytes += origins.add(origin);
    limits.check(before, originBytes);
  }

  OriginFile origins() throws IOException {
    origins.finish();
    return origins;
  }

  long items() {
    return items;
  }

  /** Returns the number of items of each class, in the final order of the classes. */
  long[] counts(int[] positions) {
    long[] ordered = new long[positions.length];
    for (int i = 0; i < positions.length; i++) {
      ordered[positions[i]] = counts[i];
    }
    return ordered;
  }

  /** Finishes writing and returns the items in the order in which they were added. */
  StagedItems items(int itemBytes, boolean numberLabel, int[] positions) throws IOException {
    out.close();
    if (reading == null) {
      reading = FileChannel.open(file, StandardOpenOption.READ);
    }
    return new StagedItems(
        reading, itemBytes, numberLabel, Arrays.copyOf(labels, items), positions);
  }

  @Override
  public void close() throws IOException {
    IOUtils.close(out, reading, origins, () -> PatientFiles.delete(file));
  }
}
