package io.trainyard.contract.cluster;

import java.util.List;

/**
 * An overview of the cluster.
 *
 * @param kafka bootstrap addresses for clients outside the cluster
 * @param queued number of runs in the queue
 * @param running number of runs that a worker owns
 */
public record ClusterView(
    String status,
    String version,
    Health health,
    List<WorkerView> workers,
    List<String> kafka,
    int queued,
    int running) {
  public ClusterView {
    workers = List.copyOf(workers);
    kafka = List.copyOf(kafka);
  }

  /** The state to show. Unlike {@code status}, it counts a lost worker as a problem. */
  public Health.State overallState() {
    return health.status() == Health.State.UP && !lostWorkers().isEmpty()
        ? Health.State.DEGRADED
        : health.status();
  }

  /** Heartbeats travel through Kafka: without it, a silent worker may be well. */
  public boolean knowsWorkers() {
    return health.dependencies().stream()
        .noneMatch(dependency ->
            dependency.name().equals("kafka") && dependency.status() == Health.State.DOWN);
  }

  /** The ids of the workers that are known to be lost. */
  public List<String> lostWorkers() {
    return workers.stream()
        .filter(worker -> !worker.isUp() && knowsWorkers())
        .map(WorkerView::workerId)
        .toList();
  }

  /** The checks that have found a problem, except what only follows from another one. */
  public List<Health.Dependency> problems() {
    return health.dependencies().stream()
        .filter(dependency -> dependency.status() != Health.State.UP)
        .filter(dependency -> knowsWorkers() || !dependency.name().equals("workers"))
        .toList();
  }
}
