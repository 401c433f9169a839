package io.trainyard.node.worker.training;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.TemporaryFolder;
import java.io.IOException;
import java.util.Locale;

/** A worker lacks the disk or the processor that a fine-tuning needs. */
final class UnsuitableWorkerException extends TrainyardException {
  private static final long serialVersionUID = 1L;

  private final boolean endsRun;

  private UnsuitableWorkerException(ErrorCode code, String detail, boolean endsRun) {
    super(code, detail);
    this.endsRun = endsRun;
  }

  /** Returns false if the run has a checkpoint, from which another worker may resume. */
  boolean endsRun() {
    return endsRun;
  }

  /** Throws unless this many bytes fit on the disk in addition to the folder's reserve. */
  static void checkDisk(TemporaryFolder disk, long bytes, String worker, boolean endsRun)
      throws IOException {
    long needed = bytes + disk.reserveBytes();
    long free = disk.freeBytes();
    if (free < needed) {
      throw new UnsuitableWorkerException(
          ErrorCode.INSUFFICIENT_STORAGE,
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

  static void checkFastPath(boolean available, String worker, boolean endsRun) {
    if (!available) {
      throw new UnsuitableWorkerException(
          ErrorCode.INTERNAL,
          "Fine-tuning needs Java's Vector API and a processor with fused multiply-add, which "
              + worker
              + " lacks. Use another computer, or train without fine-tuning.",
          endsRun);
    }
  }
}
