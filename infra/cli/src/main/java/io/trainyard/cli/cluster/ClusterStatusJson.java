package io.trainyard.cli.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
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
 */
record ClusterStatusJson(
    @Nullable Cluster cluster,
    List<ServiceView> services,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Health health,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<ComputersView.Entry> computers) {
  private static final int COMPOSE_COPIES = 2;

  ClusterStatusJson {
    services = List.copyOf(services);
  }

  static ClusterStatusJson of(Optional<LocalClusterStatus> status, Map<String, String> runs) {
    return status
        .map(
            b ->
                new ClusterStatusJson(
                    new Cluster(
                        b.topology(),
                        b.phase(),
                        b.copies(),
                        b.totalMemory(),
                        b.move().orElse(null)),
                    b.services().stream().map(s -> ServiceView.of(s, runs)).toList(),
                    null,
                    null))
        .orElse(new ClusterStatusJson(null, List.of(), null, null));
  }

  static ClusterStatusJson of(List<ComposeContainer> composeContainers) {
    if (composeContainers.isEmpty()) {
      return new ClusterStatusJson(null, List.of(), null, null);
    }
    boolean ready = composeContainers.stream().allMatch(ComposeContainer::isReady);
    return new ClusterStatusJson(
        new Cluster(
            "compose",
            ready ? LocalClusterPhase.READY : LocalClusterPhase.STARTING,
            COMPOSE_COPIES,
            null,
            null),
        composeContainers.stream().map(ServiceView::of).toList(),
        null,
        null);
  }

  ClusterStatusJson withHealth(Optional<Health> health) {
    return new ClusterStatusJson(cluster, services, health.orElse(null), computers);
  }

  ClusterStatusJson withComputers(Optional<ComputersView> view) {
    return new ClusterStatusJson(
        cluster, services, health, view.map(ComputersView::computers).orElse(null));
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
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable MoveProgress move) {}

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
    static ServiceView of(ComposeContainer composeContainer) {
      return new ServiceView(
          composeContainer.name(),
          "container",
          null,
          composeContainer.address(),
          composeContainer.state().name(),
          null);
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
