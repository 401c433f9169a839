package io.trainyard.localcluster.doctor;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;

/** Checks how many files and connections a process may have open at the same time. */
final class OpenFilesCheck {
  static final String NAME = "Open files";

  /** Cassandra and Kafka each have some hundred files open, and more with each dataset. */
  private static final long ENOUGH = 4096;

  private OpenFilesCheck() {}

  static DoctorFinding ofThisProcess() {
    OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean();
    return system instanceof UnixOperatingSystemMXBean unix
        ? judge(unix.getMaxFileDescriptorCount())
        : DoctorFinding.ok(NAME, "This system has no limit");
  }

  static DoctorFinding judge(long most) {
    String found = "A process can open " + most + " files";
    return most < ENOUGH
        ? DoctorFinding.warning(NAME, found + "; Cassandra may need more", "ulimit -n 65536")
        : DoctorFinding.ok(NAME, found);
  }
}
