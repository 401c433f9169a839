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

  /** The processor is a share of all cores. */
  public record Usage(
      String service,
      @Nullable Double processor,
      @Nullable Long memoryBytes,
      long diskBytes,
      @Nullable Double bytesPerSecond) {}

  /** A process has ended unasked. */
  public record Outage(String service, Instant ended, @Nullable Instant back) {}
}
