package io.trainyard.localcluster.doctor;

import io.trainyard.contract.internal.text.NumberFormats;
import java.nio.file.Path;

/** Checks the free disk space: a cluster stores no new data when its disk is nearly full. */
final class DiskSpaceCheck {
  static final String NAME = "Disk";

  /** The limit of the nodes; see docs/operate/operations.md. */
  private static final long MIN_FREE = 2_000_000_000L;

  private static final long RECOMMENDED_FREE = 2 * MIN_FREE;

  private DiskSpaceCheck() {}

  /** Uses File, because FileStore needs a mount point, which is missing after a chroot. */
  static DoctorFinding of(Path folder) {
    return judge(folder.toFile().getUsableSpace(), folder);
  }

  static DoctorFinding judge(long free, Path folder) {
    String found = NumberFormats.ENGLISH.bytes(free) + " free in " + folder;
    String remedy = Shell.HERE.showDiskUse(folder);
    if (free < MIN_FREE) {
      return DoctorFinding.fails(
          NAME, found + "; the cluster stores no new data below 2 GB", remedy);
    }
    return free < RECOMMENDED_FREE
        ? DoctorFinding.warning(NAME, found + "; the cluster stores no new data below 2 GB", remedy)
        : DoctorFinding.ok(NAME, found);
  }
}
