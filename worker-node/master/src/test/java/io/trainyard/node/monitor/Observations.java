package io.trainyard.node.monitor;

import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.internal.supervisor.ServiceReport;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds what a master on the computer {@code host} sees. */
final class Observations {
  static final Instant START = Instant.parse("2026-12-01T14:03:00Z");
  static final Computer.Load WELL = load(100_000_000_000L, 0.5);

  private Observations() {}

  static Computer.Load load(long freeDisk, double heap) {
    return new Computer.Load(0.5, 4_000L, freeDisk, 0.25, 1_000, heap);
  }

  static WorkerView worker(String computer, String status, Computer.Load load) {
    return new WorkerView(
        status,
        computer + "-worker-1",
        "",
        "cpu",
        1,
        1,
        List.of(),
        START,
        null,
        null,
        new Computer(computer, 4, 8_000, 20.0, 4, load, null, null));
  }

  /** The named store does not answer. */
  static Observation at(
      long second, String down, List<ServiceReport.Outage> outages, WorkerView... workers) {
    List<Health.Dependency> checks =
        Stream.of("kafka", "redis")
            .map(name ->
                Health.Dependency.of(
                    name, name.equals(down) ? Health.State.DOWN : Health.State.UP, 3.0, null))
            .toList();
    Instant now = START.plusSeconds(second);
    return new Observation(
        now,
        new Health(Health.State.UP, "master-1", "master", "1", 1, checks, null, null),
        List.of(workers),
        WELL,
        Optional.of(
            new ServiceReport(
                now, List.of(new ServiceReport.Usage("kafka-1", 0.1, 200L, 300, 5e3)), outages)),
        2 * second,
        10.0 * second);
  }

  static Observation at(long second, WorkerView... workers) {
    return at(second, "", List.of(), workers);
  }
}
