package io.trainyard.node.dataset;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.function.IOFunction;

/**
 * Rejects new data if the disk is nearly full. Safe for use by any thread.
 *
 * @param folder where uploads are unpacked
 * @param minFreeBytes bytes that must stay free on its disk
 * @param freeBytes measures the free space on the disk of an existing folder
 */
public record FreeDiskCheck(Path folder, long minFreeBytes, IOFunction<Path, Long> freeBytes) {

  public static final long DEFAULT_MIN_FREE_BYTES = 2_000_000_000;

  public static FreeDiskCheck of(Path folder, long minFreeBytes) {
    // FileStore needs a mount point, which does not exist after a chroot.
    return new FreeDiskCheck(folder, minFreeBytes, of -> of.toFile().getUsableSpace());
  }

  /** Creates the folder if necessary; throws INSUFFICIENT_STORAGE if too little space is free. */
  public void check() {
    check(minFreeBytes, ReasonCode.DISK_FULL);
  }

  /** Throws INSUFFICIENT_STORAGE if these embeddings would leave too little space. */
  void checkRoomForEncoding(long bytes) {
    if (bytes > 0) {
      check(minFreeBytes + bytes, ReasonCode.DISK_FULL_FOR_ENCODING);
    }
  }

  private void check(long least, ReasonCode reason) {

    try {
      Files.createDirectories(folder);
      long free = freeBytes.apply(folder);
      if (free < least) {
        throw TrainyardException.of(
            ErrorCode.INSUFFICIENT_STORAGE,
            CodedReason.of(reason, free / 1_000_000, least / 1_000_000),
            folder);
      }
    } catch (IOException e) {
      throw new TrainyardException(
          ErrorCode.INSUFFICIENT_STORAGE, "The folder %s cannot be used.".formatted(folder), e);
    }
  }

  /**
   * Throws INSUFFICIENT_STORAGE instead if the disk is full, which is the usual and clearer cause.
   */
  public TrainyardException unreadable(IOException cause) {
    check();
    return new TrainyardException(
        ErrorCode.INVALID_DATASET, "The files cannot be read: " + cause.getMessage(), cause);
  }
}
