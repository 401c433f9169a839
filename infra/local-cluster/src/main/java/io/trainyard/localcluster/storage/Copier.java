package io.trainyard.localcluster.storage;

import io.trainyard.contract.download.Download;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.zip.ZipException;

/** Copies the files of a backup, reports the progress of all, and ends at an interrupt. */
final class Copier {
  private final long total;
  private final Download.Progress progress;
  private final byte[] buffer = new byte[1 << 20];
  private long done;

  Copier(long total, Download.Progress progress) {
    this.total = total;
    this.progress = progress;
  }

  void copy(InputStream in, OutputStream out) throws IOException {
    for (int count = in.readNBytes(buffer, 0, buffer.length);
        count > 0;
        count = in.readNBytes(buffer, 0, buffer.length)) {
      done += count;
      if (done > total) {
        throw new ZipException("its files are larger than it says");
      }
      out.write(buffer, 0, count);
      progress.received(done, total);
      if (Thread.currentThread().isInterrupted()) {
        throw new InterruptedIOException("cancelled");
      }
    }
  }

  boolean isComplete() {
    return done == total;
  }
}
