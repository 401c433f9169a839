package io.trainyard.localcluster.control;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.trainyard.contract.cluster.Health;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.mode.MoveProgress;
import io.trainyard.localcluster.supervise.LocalClusterPhase;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The status of the local cluster, as its supervisor reports it in JSON.
 *
 * @param topology {@code embedded}, {@code default}, {@code full} or {@code joined}; during a move,
 *     its target
 * @param workers without the extra ones that run for searches
 * @param copies how many copies the cluster keeps of each chunk
 * @param services in the order in which status output lists them; empty until the ports are chosen
 * @param memory resident bytes of the supervisor (as {@code supervisor}) and of each service, if
 *     the system reports them
 * @param movedAside where this start moved the data of another configuration
 * @param failure one sentence, if the start failed
 * @param excerpt the last log lines of the service that failed
 * @param threads the most that compute at a time; null while it starts
 * @param start null from older supervisors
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
    List<String> excerpt,
    @Nullable Integer threads,
    @Nullable Start start) {
  private static final Set<ServiceKind> NEEDED =
      Set.of(ServiceKind.MASTER, ServiceKind.KAFKA, ServiceKind.CASSANDRA);

  public LocalClusterStatus {
    services = List.copyOf(services);
    memory = Map.copyOf(memory);
    excerpt = List.copyOf(excerpt);
  }

  /**
   * How this supervisor has started.
   *
   * @param byPid the process that has launched it
   * @param move null unless data is moving, which it does in the phase STARTING
   * @param notes sentences for the user, in English
   */
  public record Start(long byPid, @Nullable MoveProgress move, List<String> notes) {}

  @JsonIgnore
  public boolean isEmbedded() {
    return topology.equals(Topology.embedded().name());
  }

  /**
   * Returns a service without which no request succeeds, while it is on its way back. The phase
   * stays READY during a restart. Work can wait for a worker, and a store can have other nodes.
   */
  Optional<ServiceStatus> awaited() {
    return services.stream()
        .filter(service -> NEEDED.contains(service.kind()))
        .filter(service ->
            services.stream()
                .filter(other -> other.kind() == service.kind())
                .allMatch(LocalClusterStatus::isAway))
        .findFirst();
  }

  private static boolean isAway(ServiceStatus service) {
    return switch (service.state()) {
      case WAITING, STARTING, RESTARTING -> true;
      case SILENT -> service.kind() == ServiceKind.MASTER;
      case UP, STOPPING, DOWN -> false;
    };
  }

  public Optional<MoveProgress> move() {
    return Optional.ofNullable(start).map(Start::move);
  }

  public List<String> notes() {
    return start == null ? List.of() : start.notes();
  }

  public boolean wasStartedByThisProcess() {
    return start != null && start.byPid() == ProcessHandle.current().pid();
  }

  /** How many further workers run only as long as there are searches. */
  public long countExtraWorkers() {
    return Math.max(
        0,
        services.stream()
                .filter(service -> service.kind() == ServiceKind.WORKER)
                .filter(service -> service.state() != ServiceStatus.State.STOPPING)
                .count()
            - workers);
  }

  /** The bytes of all processes. Counts shared pages once for each process. */
  public long totalMemory() {
    return memory.values().stream().mapToLong(Long::longValue).sum();
  }

  /**
   * Returns the master's opinion of a service whose process runs but does not serve, which the
   * supervisor notices only later. The master does not say which of several processes fails, so
   * none of them is DOWN.
   */
  public Optional<Health.State> faultOf(ServiceStatus service, Health.Dependency check) {
    boolean alone = services.stream().filter(other -> other.kind() == service.kind()).count() == 1;
    return Optional.of(check.status())
        .filter(state -> service.isUp())
        .filter(state -> state == Health.State.DOWN || (alone && state != Health.State.UP))
        .map(state -> alone ? state : Health.State.DEGRADED);
  }
}
