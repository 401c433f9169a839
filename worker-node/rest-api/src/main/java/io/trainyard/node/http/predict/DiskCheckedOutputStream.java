package io.trainyard.node.http.predict;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.function.LongConsumer;

/**
 * Writes an answer to disk and checks the free space regularly, because nobody knows in advance how
 * long it will be. Not thread-safe.
 */
final class DiskCheckedOutputStream extends FilterOutputStream {
  static final long CHECK_INTERVAL_BYTES = 64_000_000;

  private final LongConsumer spaceCheck;
  private long unchecked;

  /**
   * @param spaceCheck throws if this many more bytes would leave too little free space
   */
  DiskCheckedOutputStream(OutputStream file, LongConsumer spaceCheck) {
    super(file);
    this.spaceCheck = spaceCheck;
  }

  @Override
  public void write(int b) throws IOException {
    out.write(b);
    count(1);
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    out.write(bytes, from, length);
    count(length);
  }

  private void count(int written) {
    unchecked += written;
    if (unchecked >= CHECK_INTERVAL_BYTES) {
      unchecked = 0;
      spaceCheck.accept(0);
    }
  }
}
