package io.trainyard.localcluster.running;

import io.trainyard.contract.internal.supervisor.ServiceReport;
import io.trainyard.contract.internal.supervisor.ServiceReport.Outage;
import io.trainyard.contract.internal.supervisor.ServiceReport.Usage;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.PrivateFile;
import io.trainyard.localcluster.process.ProcessCounters;
import io.trainyard.localcluster.process.ProcessMemory;
import io.trainyard.localcluster.storage.HomeStorage;
import io.trainyard.localcluster.supervise.ServiceStatus;
import io.trainyard.localcluster.supervise.SupervisorThread;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the {@link ServiceReport} for the master. Only its own thread uses it. */
final class ServiceReporter {
  private static final Logger LOG = LoggerFactory.getLogger(ServiceReporter.class);
  private static final long INTERVAL_SECONDS = 10;
  private static final int MAX_OUTAGES = 50;

  private final Path file;
  private final LocalClusterFolder folder;
  private final Clock clock;
  private final List<Outage> outages = new ArrayList<>();
  private Map<Long, ProcessCounters> counters = Map.of();
  private List<Usage> usage = List.of();
  private long measuredAt = System.nanoTime();

  ServiceReporter(Path file, LocalClusterFolder folder, Clock clock) {
    this.file = file;
    this.folder = folder;
    this.clock = clock;
  }

  /** Reports until the thread is shut down. */
  void follow(SupervisorThread supervisor, ScheduledExecutorService thread) {
    supervisor.onChange(() -> {
      List<ServiceStatus> services = supervisor.snapshot().services();
      thread.execute(() -> noteOutages(services));
    });
    var _ =
        thread.scheduleWithFixedDelay(
            () -> measure(supervisor.snapshot().services()),
            INTERVAL_SECONDS,
            INTERVAL_SECONDS,
            TimeUnit.SECONDS);
  }

  void noteOutages(List<ServiceStatus> services) {
    List<Outage> before = List.copyOf(outages);
    Map<String, ServiceStatus> byName =
        services.stream().collect(Collectors.toMap(ServiceStatus::name, service -> service));
    outages.replaceAll(outage -> {
      ServiceStatus now = byName.get(outage.service());
      return outage.back() == null && (now == null || now.isUp())
          ? new Outage(outage.service(), outage.ended(), clock.instant())
          : outage;
    });
    services.stream()
        .filter(
            service -> service.state() == ServiceStatus.State.RESTARTING && !isOut(service.name()))
        .forEach(service -> outages.add(new Outage(service.name(), clock.instant(), null)));
    outages.subList(0, Math.max(0, outages.size() - MAX_OUTAGES)).clear();
    if (!outages.equals(before)) {
      write();
    }
  }

  private boolean isOut(String service) {
    return outages.stream()
        .anyMatch(outage -> outage.service().equals(service) && outage.back() == null);
  }

  void measure(List<ServiceStatus> services) {
    Map<Long, ProcessCounters> before = counters;
    double seconds = (System.nanoTime() - measuredAt) / 1e9;
    measuredAt = System.nanoTime();
    counters = new HashMap<>();
    usage =
        Stream.concat(
                services.stream()
                    .filter(service -> service.pid() != null)
                    .map(service -> usage(service, before, seconds)),
                embeddedStore().stream())
            .toList();
    write();
  }

  /** The embedded store has files, but no process. */
  private Optional<Usage> embeddedStore() {
    return Optional.of(folder.data().resolve("store"))
        .filter(Files::isDirectory)
        .map(store -> new Usage("storage", null, null, HomeStorage.bytesOf(store), null));
  }

  private Usage usage(ServiceStatus service, Map<Long, ProcessCounters> earlier, double seconds) {
    long pid = Objects.requireNonNull(service.pid());
    ProcessCounters before = earlier.getOrDefault(pid, ProcessCounters.AT_START);
    ProcessCounters now = ProcessCounters.of(pid);
    counters.put(pid, now);
    OptionalLong memory = ProcessMemory.residentBytes(pid);
    return new Usage(
        service.name(),
        now.processorSince(before, seconds),
        memory.isPresent() ? memory.getAsLong() : null,
        HomeStorage.bytesOf(folder.data().resolve(service.name())),
        now.bytesPerSecondSince(before, seconds));
  }

  private void write() {
    try {
      PrivateFile.writeJson(file, new ServiceReport(clock.instant(), usage, outages));
    } catch (IOException e) {
      LOG.atDebug().setCause(e).log("the master gets no report of the services just now");
    }
  }
}
