package io.trainyard.node.metrics;

import com.sun.management.OperatingSystemMXBean;
import io.trainyard.contract.cluster.Computer;
import io.trainyard.system.file.ProcFiles;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures the computer and this process in the background, because a disk can block. */
public final class LoadMeter {
  private static final Logger LOG = LoggerFactory.getLogger(LoadMeter.class);
  private static final long INTERVAL_SECONDS = 4;

  private final OperatingSystemMXBean system =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private final Path folder;
  private final LongSupplier processMemory;
  private long processorNanos = system.getProcessCpuTime();
  private long measuredAt = System.nanoTime();
  private volatile Computer.@Nullable Load latest;

  private LoadMeter(Path folder, LongSupplier processMemory) {
    this.folder = folder;
    this.processMemory = processMemory;
    // The first answer is 0, and only begins the interval of the next.
    var _ = system.getCpuLoad();
  }

  /** Measures the disk that holds the folder, which need not exist yet. */
  public static LoadMeter start(
      ScheduledExecutorService thread, Path folder, LongSupplier processMemory) {
    LoadMeter meter = new LoadMeter(folder, processMemory);
    var _ =
        thread.scheduleWithFixedDelay(
            meter::measure, INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
    return meter;
  }

  /** Returns null in the first seconds, and while the load cannot be measured. */
  public Computer.@Nullable Load latest() {
    return latest;
  }

  private void measure() {
    Runtime jvm = Runtime.getRuntime();
    try {
      latest =
          new Computer.Load(
              share(system.getCpuLoad()),
              usedMemory(),
              Files.getFileStore(ProcessMetrics.existing(folder.toAbsolutePath())).getUsableSpace(),
              share(busyCores() / jvm.availableProcessors()),
              processMemory.getAsLong(),
              share((double) (jvm.totalMemory() - jvm.freeMemory()) / jvm.maxMemory()));
    } catch (IOException | RuntimeException e) {
      latest = null;
      LOG.debug("the load of this computer cannot be measured", e);
    }
  }

  private double busyCores() {
    long processorBefore = processorNanos;
    long before = measuredAt;
    processorNanos = system.getProcessCpuTime();
    measuredAt = System.nanoTime();
    return (double) (processorNanos - processorBefore) / (measuredAt - before);
  }

  /** Java counts the file cache as used, except on Windows. */
  private @Nullable Long usedMemory() {
    OptionalLong available = ProcFiles.bytes(ProcFiles.MEMORY, "MemAvailable");
    if (available.isPresent()) {
      return ProcFiles.bytes(ProcFiles.MEMORY, "MemTotal").orElseThrow() - available.getAsLong();
    }
    return system.getName().startsWith("Windows")
        ? system.getTotalMemorySize() - system.getFreeMemorySize()
        : null;
  }

  /** Returns a fraction from 0 to 1 with three digits, which keeps heartbeats short. */
  public static double share(double value) {
    return Math.round(Math.max(0, Math.min(1, value)) * 1e3) / 1e3;
  }
}
