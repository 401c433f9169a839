package io.trainyard.localcluster.control;

import io.trainyard.localcluster.supervise.LocalClusterPhase;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The status of the local cluster, as its supervisor reports it in JSON.
 *
 * @param topology {@code default} or {@code full}
 * @param copies how many copies the cluster keeps of each chunk
 * @param services in the order in which status output lists them; empty until the ports are chosen
 * @param memory resident bytes of the supervisor (as {@code supervisor}) and of each service, if
 *     the system reports them
 * @param movedAside where this start moved the data of another configuration
 * @param failure one sentence, if the start failed
 * @param excerpt the last log lines of the service that failed
 */
public record LocalClusterStatus(
    LocalClusterPhase phase,
    String topology,
    int workers,
    int copies,
    long supervisorPid,
    List<ServiceStatus> services,
    Map<String, Long> memory,
    @Nullable String movedAside,
    @Nullable String failure,
    List<String> excerpt) {
  public LocalClusterStatus {
    services = List.copyOf(services);
    memory = Map.copyOf(memory);
    excerpt = List.copyOf(excerpt);
  }

  /** The bytes of all processes. Counts shared pages once for each process. */
  public long totalMemory() {
    return memory.values().stream().mapToLong(Long::longValue).sum();
  }
}
