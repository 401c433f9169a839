package io.trainyard.tools.soak;

import io.trainyard.localcluster.supervise.ServiceStatus;
import io.trainyard.tools.soak.SoakReport.DiskUse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Records what the processes and the data of the soak's cluster use. Thread-safe. */
final class ResourceHistory {
  private static final double NANOS_PER_MINUTE = 60e9;

  private final SoakCluster cluster;
  private final SoakRequestLog requestLog;
  private final long startedAt = System.nanoTime();
  private final Map<String, Map<Long, List<ResourceSample>>> samples = new TreeMap<>();
  private final List<DiskUse> disk = new ArrayList<>();
  private final List<DiskSample> diskSamples = new ArrayList<>();

  ResourceHistory(SoakCluster cluster, SoakRequestLog requestLog) {
    this.cluster = cluster;
    this.requestLog = requestLog;
  }

  /** Takes a sample of each process and of the disk. */
  void record() {
    double minute = (System.nanoTime() - startedAt) / NANOS_PER_MINUTE;
    List<ServiceStatus> services = cluster.services();
    try {
      DiskSample sample = DiskSample.of(cluster.folder(), cluster.dataFolder());
      synchronized (this) {
        diskSamples.add(sample);
        disk.add(new DiskUse(minute, sample.total(), requestLog.accepted().size()));
        services.forEach(service -> record(service, minute));
      }
    } catch (IOException e) {
      requestLog.addUnexpected("The size of " + cluster.folder() + " is unknown: " + e);
    }
  }

  private void record(ServiceStatus service, double minute) {
    Long pid = service.pid();
    if (pid == null) {
      return;
    }
    ResourceSample.of(pid, minute)
        .ifPresent(sample ->
            samples
                .computeIfAbsent(service.name(), name -> new TreeMap<>())
                .computeIfAbsent(pid, process -> new ArrayList<>())
                .add(sample));
  }

  /** One line for each service. */
  synchronized List<ResourceUse> processes() {
    return samples.entrySet().stream()
        .map(service -> ResourceUse.of(service.getKey(), longest(service.getValue())))
        .toList();
  }

  private static List<ResourceSample> longest(Map<Long, List<ResourceSample>> processes) {
    return processes.values().stream().max(Comparator.comparingInt(List::size)).orElseThrow();
  }

  synchronized List<StoredSize> diskParts() {
    return StoredSize.of(diskSamples.stream().map(DiskSample::parts).toList());
  }

  synchronized List<StoredSize> topics() {
    return StoredSize.of(diskSamples.stream().map(DiskSample::topics).toList());
  }

  /** The first, the middle and the last size of the data. */
  synchronized List<DiskUse> disk() {
    return disk.size() < 3
        ? List.copyOf(disk)
        : List.of(disk.get(0), disk.get(disk.size() / 2), disk.getLast());
  }
}
