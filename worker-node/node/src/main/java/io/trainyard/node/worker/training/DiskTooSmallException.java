package io.trainyard.node.worker.training;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.TemporaryFolder;
import java.io.IOException;
import java.util.Locale;

/** A run would not fit onto the disk of its worker. */
final class DiskTooSmallException extends TrainyardException {
  private static final long serialVersionUID = 1L;

  private final boolean endsRun;

  private DiskTooSmallException(String detail, boolean endsRun) {
    super(ErrorCode.INSUFFICIENT_STORAGE, detail);
    this.endsRun = endsRun;
  }

  /** False if the run has a checkpoint, from which another worker may resume. */
  boolean endsRun() {
    return endsRun;
  }

  /** Throws unless so many bytes fit beside the folder's reserve. */
  static void check(TemporaryFolder disk, long bytes, String worker, boolean endsRun)
      throws IOException {
    long needed = bytes + disk.reserveBytes();
    long free = disk.freeBytes();
    if (free < needed) {
      throw new DiskTooSmallException(
          String.format(
              Locale.ROOT,
              "Fine-tuning needs %,d MB of free disk on %s, but %s has %,d MB. Free some space there.",
              needed / 1_000_000,
              worker,
              disk.folder(),
              free / 1_000_000),
          endsRun);
    }
  }
}
