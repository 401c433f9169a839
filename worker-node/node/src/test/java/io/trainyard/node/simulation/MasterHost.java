package io.trainyard.node.simulation;

import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.contract.telemetry.Task;
import io.trainyard.node.master.MasterCore;
import io.trainyard.node.master.MasterDependencies;
import io.trainyard.node.master.assignment.DatasetReadiness;
import io.trainyard.node.master.assignment.WeightsReadiness;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A host with one master. Restarts the process after it has ended. */
final class MasterHost implements SimulatedHost {
  private static final Duration TICK = Duration.ofMillis(250);

  private final String id;
  private final SimulatedCluster cluster;
  private final Random random;
  private @Nullable VirtualProcess process;
  private @Nullable VirtualNodeJournal journal;
  private @Nullable MasterCore core;
  private long activeSince;
  private int starts;

  MasterHost(String id, SimulatedCluster cluster, Random random) {
    this.id = id;
    this.cluster = cluster;
    this.random = random;
  }

  @Override
  public String id() {
    return id;
  }

  Optional<VirtualProcess> process() {
    return Optional.ofNullable(process).filter(VirtualProcess::isAlive);
  }

  /** The journal for users' requests, if the master is running. */
  Optional<VirtualNodeJournal> journal() {
    return core().isPresent() ? Optional.ofNullable(journal) : Optional.empty();
  }

  Optional<MasterCore> core() {
    return process().isPresent() ? Optional.ofNullable(core) : Optional.empty();
  }

  void start() {
    VirtualProcess started = new VirtualProcess(id, cluster.time());
    VirtualNodeJournal nodeJournal =
        new VirtualNodeJournal(cluster.brokerJournal(), started, cluster.faults());
    process = started;
    journal = nodeJournal;
    core = null;
    String masterId = id + "-" + starts++;
    var _ =
        nodeJournal
            .whenApplied(cluster.brokerJournal().end() - 1)
            .thenAccept(registry -> activate(masterId, started, nodeJournal));
  }

  private void activate(String masterId, VirtualProcess started, VirtualNodeJournal nodeJournal) {
    MasterDependencies dependencies =
        new MasterDependencies(
            nodeJournal,
            started,
            (partition, task) -> send(started, partition, task),
            (master, number, offset) ->
                cluster.send(
                    started, new Heartbeat.Probe(master, number, offset, cluster.time().instant())),
            ref -> new DatasetReadiness.Answer.Ready("dataset", List.of()),
            (run, encoder) -> new WeightsReadiness.Answer.Ready(),
            random::nextDouble,
            () -> false);
    activeSince = cluster.time().now();
    ReceivedHeartbeats received = new ReceivedHeartbeats(id, activeSince);
    nodeJournal.onPropose(event -> cluster.notifyDecision(received, event));
    MasterCore active = new MasterCore(masterId, dependencies);
    core = active;
    nodeJournal.listen((entry, decision, registry) -> {
      active.onJournalEntry(entry, decision, registry);
      active.tick();
    });
    cluster
        .heartbeats()
        .read(
            started,
            cluster.faults(),
            (heartbeat, writtenAt) -> {
              received.add(heartbeat, writtenAt);
              active.onHeartbeat(heartbeat, cluster.time().instant());
              active.tick();
            });
    tick(started, active);
  }

  private void tick(VirtualProcess started, MasterCore active) {
    active.tick();
    started.after(TICK, () -> tick(started, active));
  }

  /** Sends a task, which may be delayed, lost or duplicated. */
  private CompletableFuture<?> send(VirtualProcess from, int partition, Task task) {
    if (!cluster.faults().isReachable(from.name()) || cluster.drawFault()) {
      return CompletableFuture.failedFuture(new IllegalStateException("not sent"));
    }
    cluster
        .time()
        .after(
            Duration.ofMillis(1 + random.nextInt(cluster.drawFault() ? 20_000 : 50)),
            () -> cluster.group().send(partition, task));
    if (cluster.drawFault()) {
      cluster.group().send(partition, task);
    }
    return CompletableFuture.completedFuture(partition);
  }

  void reportExit(String workerId, long pid) {
    process()
        .ifPresent(
            started -> started.run(() -> core().ifPresent(c -> c.onWorkerExit(workerId, pid))));
  }

  @Override
  public long activeSince() {
    return activeSince;
  }

  /** Whether the master is active, reaches the journal and has applied almost all of it. */
  boolean isWorking() {
    return process().filter(p -> !p.isSuspended()).isPresent()
        && cluster.faults().canReachJournal(id)
        && journal()
            .filter(j -> j.registry().offset() >= cluster.brokerJournal().end() - 20)
            .isPresent();
  }

  /** Whether the master receives heartbeats, even if its journal lags. */
  boolean receivesHeartbeats() {
    return process().filter(p -> !p.isSuspended()).isPresent() && cluster.faults().isReachable(id);
  }

  /** Kills the process as kill -9 does; it restarts after a while. */
  void kill() {
    process()
        .ifPresent(started -> {
          started.kill();
          cluster.time().after(Duration.ofMillis(1_000 + random.nextInt(6_000)), this::start);
        });
  }
}
