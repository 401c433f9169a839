package io.trainyard.localcluster.process;

import com.sun.management.OperatingSystemMXBean;
import io.trainyard.localcluster.install.SystemRequirements;
import io.trainyard.system.file.ProcFiles;
import java.lang.management.ManagementFactory;

/**
 * The memory of this computer, or of the container of this process, in bytes.
 *
 * @param available what programs can still use; the total if the system does not report it
 */
public record ComputerMemory(long total, long available) {

  public static ComputerMemory now() {
    var system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    long total = system.getTotalMemorySize();
    if (SystemRequirements.isWindows()) {
      // Only on Windows does the free memory include the cache of files.
      return new ComputerMemory(total, system.getFreeMemorySize());
    }
    long available = ProcFiles.bytes(ProcFiles.MEMORY, "MemAvailable").orElse(total);
    return new ComputerMemory(total, Math.min(total, available));
  }
}
