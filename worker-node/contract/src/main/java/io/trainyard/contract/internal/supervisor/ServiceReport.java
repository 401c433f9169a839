package io.trainyard.contract.internal.supervisor;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What only the supervisor knows of the services. It replaces this file in the home every few
 * seconds, so a master that has crashed finds its own outage there.
 */
public record ServiceReport(Instant at, List<Usage> services, List<Outage> outages) {
  public static final String FILE = "service-report.json";

  public ServiceReport {
    services = List.copyOf(services);
    outages = List.copyOf(outages);
  }

  /** What a service uses. The processor load is a fraction of all cores. */
  public record Usage(
      String service,
      @Nullable Double processor,
      @Nullable Long memoryBytes,
      long diskBytes,
      @Nullable Double bytesPerSecond) {}

  /** The time for which a service was down after it had ended unexpectedly. */
  public record Outage(String service, Instant ended, @Nullable Instant back) {}
}
