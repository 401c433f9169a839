package io.trainyard.node.simulation;

import io.trainyard.node.helper.RunToHelp;
import io.trainyard.node.run.RunPhase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;

/** Kills and freezes workers that train a run together, and makes Redis fail. */
final class HelperFaultInjector {
  private final SimulatedCluster cluster;
  private final Random random;
  private boolean active = true;

  HelperFaultInjector(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.random = cluster.random();
  }

  void scheduleNext() {
    cluster.time().after(Duration.ofMillis(1_000 + random.nextInt(15_000)), this::injectFault);
  }

  void stop() {
    active = false;
  }

  private void injectFault() {
    if (!active) {
      return;
    }
    switch (random.nextInt(8)) {
      case 0, 1 -> killOwner();
      case 2, 3 -> helper().ifPresent(this::killHelper);
      case 4, 5 -> helper().ifPresent(this::freeze);
      case 6 -> failExchange();
      default -> cluster.workers().get(random.nextInt(cluster.workers().size())).terminate();
    }
    scheduleNext();
  }

  private Optional<WorkerHost> helper() {
    List<WorkerHost> helpers = cluster.workers().stream().filter(this::helps).toList();
    return helpers.isEmpty()
        ? Optional.empty()
        : Optional.of(helpers.get(random.nextInt(helpers.size())));
  }

  private boolean helps(WorkerHost host) {
    return host.backend().flatMap(SeededTrainingBackend::helped).isPresent();
  }

  private void killHelper(WorkerHost helper) {
    cluster.count("helper killed");
    helper.kill();
  }

  /** Kills the owner with the most helpers. */
  private void killOwner() {
    Map<String, Long> helpers =
        cluster.workers().stream()
            .flatMap(host -> host.backend().flatMap(SeededTrainingBackend::helped).stream())
            .collect(Collectors.groupingBy(RunToHelp::runId, Collectors.counting()));
    helpers.entrySet().stream()
        .max(Map.Entry.<String, Long>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
        .ifPresent(most -> {
          cluster.count("owner killed with " + most.getValue() + " helpers");
          cluster.workers().stream()
              .filter(host -> owns(host, most.getKey()))
              .forEach(WorkerHost::kill);
        });
  }

  private boolean owns(WorkerHost host, String runId) {
    return cluster
        .brokerJournal()
        .registry()
        .find(runId)
        .filter(run ->
            run.phase() instanceof RunPhase.Owned owned
                && owned.owner().workerId().equals(host.id()))
        .isPresent();
  }

  private void freeze(WorkerHost helper) {
    cluster.count("helper frozen");
    helper
        .process()
        .ifPresent(process -> {
          process.suspend();
          cluster.time().after(Duration.ofMillis(random.nextInt(40_000)), process::resume);
        });
  }

  private void failExchange() {
    cluster.count("Redis failed");
    cluster.exchange().setUnavailable(true);
    cluster
        .time()
        .after(
            Duration.ofMillis(random.nextInt(10_000)),
            () -> cluster.exchange().setUnavailable(false));
  }
}
