package io.trainyard.node.dataset.upload;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Where uploads are unpacked.
 *
 * @param minFreeBytes bytes that must stay free on the disk; with less, new data is rejected
 */
public record StagingConfig(Path folder, long minFreeBytes, FreeSpace freeSpace) {
  public static final long DEFAULT_MIN_FREE_BYTES = 2_000_000_000;

  /** Measures how many bytes can still be written to the disk of an existing folder. */
  public interface FreeSpace {
    long freeBytes(Path folder) throws IOException;
  }

  public static StagingConfig of(Path folder, long minFreeBytes) {
    // FileStore needs a mount point, which does not exist after a chroot.
    return new StagingConfig(folder, minFreeBytes, of -> of.toFile().getUsableSpace());
  }
}
