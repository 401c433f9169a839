package io.trainyard.localcluster.process;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.sun.management.OperatingSystemMXBean;
import io.trainyard.localcluster.install.SystemRequirements;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The memory of this computer, or of the container of this process, in bytes.
 *
 * @param available what programs can still use; the total if the system does not report it
 */
public record ComputerMemory(long total, long available) {
  private static final Path MEMORY = Path.of("/proc/meminfo");

  public static ComputerMemory now() throws IOException {
    var system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    long total = system.getTotalMemorySize();
    if (SystemRequirements.isWindows()) {
      // Only on Windows does the free memory include the cache of files.
      return new ComputerMemory(total, system.getFreeMemorySize());
    }
    return new ComputerMemory(total, Math.min(total, reportedAvailable().orElse(total)));
  }

  private static Optional<Long> reportedAvailable() throws IOException {
    if (!Files.isReadable(MEMORY)) {
      return Optional.empty();
    }
    return Files.readAllLines(MEMORY, US_ASCII).stream()
        .filter(line -> line.startsWith("MemAvailable:"))
        .map(line -> Long.parseLong(line.replaceAll("\\D", "")) * 1024)
        .findFirst();
  }
}
