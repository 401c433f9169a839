package io.trainyard.node.worker;

import com.sun.management.OperatingSystemMXBean;
import io.trainyard.contract.telemetry.Metric.WorkerLoad;
import io.trainyard.engine.runtime.ProcessMemory;
import io.trainyard.node.metrics.LoadMeter;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Measures what this process uses, at most once a second. Not thread-safe. */
public final class WorkerLoadMeter {
  private static final long INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();
  private static final long MEGABYTE = 1_000_000;

  private final OperatingSystemMXBean system =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private @Nullable WorkerLoad last;
  private long measuredAt;

  /**
   * Returns the latest measurement.
   *
   * @param now monotonic nanoseconds
   */
  public WorkerLoad measure(long now) {
    WorkerLoad known = last;
    if (known == null || now - measuredAt >= INTERVAL_NANOS) {
      known =
          new WorkerLoad(
              LoadMeter.share(system.getProcessCpuLoad()),
              ProcessMemory.bytes() / MEGABYTE * MEGABYTE);
      last = known;
      measuredAt = now;
    }
    return known;
  }
}
