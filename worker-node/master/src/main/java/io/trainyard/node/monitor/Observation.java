package io.trainyard.node.monitor;

import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.internal.supervisor.ServiceReport;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the master sees at one time.
 *
 * @param load the load of the master and its computer
 * @param report the supervisor's report; empty for containers
 * @param requests how many the master has answered since its start
 * @param requestMillis how long these have taken together
 */
public record Observation(
    Instant at,
    Health health,
    List<WorkerView> workers,
    Computer.@Nullable Load load,
    Optional<ServiceReport> report,
    long requests,
    double requestMillis) {
  private static final Set<String> STORES = Set.of("kafka", "cassandra", "redis", "storage");

  /** Returns the checks of the services that hold data. */
  List<Health.Dependency> stores() {
    return health.dependencies().stream().filter(check -> STORES.contains(check.name())).toList();
  }

  /** Groups the workers by computer, and leaves out those that name none. */
  static Map<String, List<WorkerView>> byComputer(List<WorkerView> workers) {
    return workers.stream()
        .filter(worker -> worker.computer() != null)
        .collect(
            Collectors.groupingBy(
                worker -> computerOf(worker).name(), TreeMap::new, Collectors.toList()));
  }

  static Computer computerOf(WorkerView worker) {
    return Objects.requireNonNull(worker.computer());
  }

  /** Returns null if the worker is lost, because its last figures are old. */
  static Computer.@Nullable Load loadOf(WorkerView worker) {
    return worker.isUp() && worker.computer() != null ? worker.computer().load() : null;
  }
}
