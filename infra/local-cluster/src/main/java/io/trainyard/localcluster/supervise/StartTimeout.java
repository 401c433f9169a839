package io.trainyard.localcluster.supervise;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.DoubleSupplier;

/**
 * How long a service may take to start. Other programs can make each start many times slower, so a
 * busy computer gets more time; stopping the cluster and starting it again would only take longer.
 * The limit stays long if the computer becomes less busy during the start. For one thread.
 */
final class StartTimeout {
  private static final Duration USUAL = Duration.ofSeconds(150);
  private static final Duration BUSY = Duration.ofMinutes(10);
  private static final double BUSY_LOAD = 3;

  private final DoubleSupplier loadPerProcessor;
  private boolean wasBusy;

  /**
   * @param loadPerProcessor runnable threads per processor, on average over a minute; negative if
   *     unknown
   */
  StartTimeout(DoubleSupplier loadPerProcessor) {
    this.loadPerProcessor = loadPerProcessor;
  }

  static StartTimeout ofThisComputer() {
    var system = ManagementFactory.getOperatingSystemMXBean();
    return new StartTimeout(() -> system.getSystemLoadAverage() / system.getAvailableProcessors());
  }

  Duration now() {
    double load = loadPerProcessor.getAsDouble();
    // Windows has no load average, and its virus scanner delays a start even on an idle computer.
    wasBusy |= load >= BUSY_LOAD || load < 0;
    return wasBusy ? BUSY : USUAL;
  }
}
