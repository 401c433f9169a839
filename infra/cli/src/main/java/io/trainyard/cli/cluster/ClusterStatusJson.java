package io.trainyard.cli.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.cluster.ClusterEvent;
import io.trainyard.contract.cluster.Health;
import io.trainyard.localcluster.compose.ComposeContainer;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.mode.MoveProgress;
import io.trainyard.localcluster.supervise.LocalClusterPhase;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The output of {@code status --json}.
 *
 * @param cluster null if the cluster is not running
 * @param health as the master reports it; omitted if the master does not answer
 * @param computers on which workers run; omitted like the health
 * @param events the alerts and events; omitted like the health
 */
record ClusterStatusJson(
    @Nullable Cluster cluster,
    List<ServiceView> services,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Health health,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<ComputersView.Entry> computers,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<ClusterEvent> events) {
  private static final int COMPOSE_COPIES = 2;

  ClusterStatusJson {
    services = List.copyOf(services);
  }

  /** Takes the runs by the names of their workers. */
  static ClusterStatusJson of(
      Optional<LocalClusterStatus> status,
      Map<String, String> runs,
      Optional<Health> health,
      Optional<MasterReport> report) {
    return new ClusterStatusJson(
        status.map(Cluster::of).orElse(null),
        status.stream()
            .flatMap(now -> now.services().stream())
            .map(service -> ServiceView.of(service, runs))
            .toList(),
        health.orElse(null),
        report.map(known -> known.computers().computers()).orElse(null),
        report.map(MasterReport::events).orElse(null));
  }

  static ClusterStatusJson of(List<ComposeContainer> containers, Optional<Health> health) {
    boolean ready = containers.stream().allMatch(ComposeContainer::isReady);
    LocalClusterPhase phase = ready ? LocalClusterPhase.READY : LocalClusterPhase.STARTING;
    return new ClusterStatusJson(
        containers.isEmpty() ? null : new Cluster("compose", phase, COMPOSE_COPIES, null, null),
        containers.stream().map(ServiceView::of).toList(),
        health.orElse(null),
        null,
        null);
  }

  /**
   * The whole cluster.
   *
   * @param name {@code embedded}, {@code default} or {@code full} for a local cluster, or {@code
   *     compose}
   * @param state READY once all services have answered
   * @param copies how often each chunk is stored
   * @param memoryBytes of all processes; null for containers
   * @param move omitted unless data is moving between the modes
   */
  record Cluster(
      String name,
      LocalClusterPhase state,
      int copies,
      @Nullable Long memoryBytes,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable MoveProgress move) {
    static Cluster of(LocalClusterStatus now) {
      return new Cluster(
          now.topology(), now.phase(), now.copies(), now.totalMemory(), now.move().orElse(null));
    }
  }

  /**
   * One service.
   *
   * @param pid null if the service does not run
   * @param run the run that a worker is training
   */
  record ServiceView(
      String name,
      String kind,
      @Nullable Long pid,
      String address,
      String state,
      @Nullable String run) {
    static ServiceView of(ComposeContainer container) {
      return new ServiceView(
          container.name(), "container", null, container.address(), container.state().name(), null);
    }

    static ServiceView of(ServiceStatus service, Map<String, String> runs) {
      return new ServiceView(
          service.name(),
          service.kind().label(),
          service.pid(),
          service.address(),
          service.state().name(),
          runs.get(service.name()));
    }
  }
}
