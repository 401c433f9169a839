package io.trainyard.localcluster.storage;

import io.trainyard.system.download.Download;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.zip.CRC32;
import java.util.zip.ZipException;

/** Copies the files of a backup, reports the progress of all, and ends at an interrupt. */
final class Copier {
  private final long total;
  private final Download.Progress progress;
  private final byte[] buffer = new byte[1 << 20];
  private long done;
  private long copied;

  interface Target {
    void write(byte[] bytes, int offset, int count) throws IOException;
  }

  /** The total leaves out the sparse files, as all sizes that users see. */
  Copier(long total, Download.Progress progress) {
    this.total = total;
    this.progress = progress;
  }

  /** Returns the CRC-32 of the file. */
  long copy(String name, long bytes, InputStream in, Target out) throws IOException {
    CRC32 crc = new CRC32();
    long left = bytes;
    for (int count = fill(in); count > 0; count = fill(in)) {
      left -= count;
      if (left < 0) {
        throw new ZipException("its files are larger than it says");
      }
      out.write(buffer, 0, count);
      crc.update(buffer, 0, count);
      copied += count;
      done += HomeStorage.isSparse(name) ? 0 : count;
      progress.received(done, total);
    }
    return crc.getValue();
  }

  long copied() {
    return copied;
  }

  private int fill(InputStream in) throws IOException {
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedIOException("cancelled");
    }
    return in.readNBytes(buffer, 0, buffer.length);
  }
}
