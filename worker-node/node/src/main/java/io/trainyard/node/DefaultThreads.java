package io.trainyard.node;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/** How many threads a node uses unless it is told. A container can have many cores and 3 GB. */
final class DefaultThreads {
  private static final long BYTES_OF_NODE = 1400L << 20;

  /** The memory that a thread needs while it encodes. */
  private static final long BYTES_OF_THREAD = 100L << 20;

  private DefaultThreads() {}

  /** Uses the cores and the memory that the JVM reports, which honour a container's limits. */
  static int ofThisProcess() {
    return of(
        Runtime.getRuntime().availableProcessors(),
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize());
  }

  static int of(int cores, long memoryBytes) {
    return (int) Math.min(cores, Math.max(2, (memoryBytes - BYTES_OF_NODE) / BYTES_OF_THREAD));
  }
}
