package io.trainyard.localcluster.doctor;

import com.sun.management.UnixOperatingSystemMXBean;
import io.trainyard.contract.internal.text.NumberFormats;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.nio.file.Path;

/** Checks the free disk space and the limit on open files. */
final class SystemLimitChecks {
  private static final String DISK = "Disk";
  private static final String OPEN_FILES = "Open files";

  /** The nodes store no new data below this; see docs/operate/operations.md. */
  private static final long MIN_FREE = 2_000_000_000L;

  private static final long RECOMMENDED_FREE = 2 * MIN_FREE;

  /** Cassandra and Kafka each have some hundred files open, and more with each dataset. */
  private static final long ENOUGH_FILES = 4096;

  private SystemLimitChecks() {}

  /** Uses File, because FileStore needs a mount point, which is missing after a chroot. */
  static DoctorFinding diskSpace(Path folder) {
    return diskSpace(folder.toFile().getUsableSpace(), folder);
  }

  static DoctorFinding diskSpace(long free, Path folder) {
    String found = NumberFormats.ENGLISH.bytes(free) + " free in " + folder;
    if (free >= RECOMMENDED_FREE) {
      return DoctorFinding.ok(DISK, found);
    }
    return new DoctorFinding(
        DISK,
        free < MIN_FREE ? CheckStatus.FAILS : CheckStatus.WARNING,
        found + "; the cluster stores no new data below 2 GB",
        Shell.HERE.showDiskUse(folder));
  }

  static DoctorFinding openFiles() {
    OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean();
    return system instanceof UnixOperatingSystemMXBean unix
        ? openFiles(unix.getMaxFileDescriptorCount())
        : DoctorFinding.ok(OPEN_FILES, "This system has no limit");
  }

  static DoctorFinding openFiles(long most) {
    String found = "A process can open " + most + " files";
    return most < ENOUGH_FILES
        ? DoctorFinding.warning(OPEN_FILES, found + "; Cassandra may need more", "ulimit -n 65536")
        : DoctorFinding.ok(OPEN_FILES, found);
  }
}
