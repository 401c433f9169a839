package io.trainyard.data.staging;

/**
 * Limits the size of a file of staged items.
 *
 * @param diskSpaceCheck called every 64 MB; throws if the disk has no space left
 */
public record StagingLimits(long maxBytes, Runnable diskSpaceCheck) {
  /** The limit for the files of an upload, also for unpacked IDX files (64 GiB). */
  public static final long MAX_FILE_BYTES = 64L << 30;

  private static final long STEP = 64L << 20;

  public void check(long before, long after) {
    if (after > maxBytes) {
      throw DatasetErrors.invalidFile(
          "The unpacked items exceed the limit of " + maxBytes + " bytes.");
    }
    if (before / STEP != after / STEP) {
      diskSpaceCheck.run();
    }
  }
}
