package io.trainyard.node.simulation;

import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.node.worker.WorkerCore;
import io.trainyard.node.worker.WorkerDependencies;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A host with one worker. Restarts the process after it has ended. */
final class WorkerHost implements SimulatedHost {
  private final String id;
  private final SimulatedCluster cluster;
  private final Random random;
  private @Nullable VirtualProcess process;
  private @Nullable WorkerCore core;
  private @Nullable SeededTrainingBackend learner;
  private final Map<VirtualProcess, Long> pids = new LinkedHashMap<>();
  private final Map<VirtualProcess, WorkerCore> announced = new LinkedHashMap<>();
  private long activeSince;

  WorkerHost(String id, SimulatedCluster cluster, Random random) {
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

  Optional<WorkerCore> core() {
    return process().isPresent() ? Optional.ofNullable(core) : Optional.empty();
  }

  /** Whether the process is active and reaches the journal. */
  boolean isWorking() {
    return core().isPresent()
        && process().filter(p -> !p.isSuspended()).isPresent()
        && cluster.faults().canReachJournal(id);
  }

  @Override
  public long activeSince() {
    return activeSince;
  }

  /** Processes that still run although the journal contains a newer one of this worker. */
  List<VirtualProcess> supersededProcesses() {
    long newest = cluster.brokerJournal().registry().incarnation(id).orElse(-1);
    return announced.entrySet().stream()
        .filter(entry -> entry.getValue().owner().incarnation() < newest)
        .map(Map.Entry::getKey)
        .toList();
  }

  Optional<SeededTrainingBackend> backend() {
    return process().isPresent() ? Optional.ofNullable(learner) : Optional.empty();
  }

  Optional<SeededTrainingSession> learning() {
    return backend().flatMap(SeededTrainingBackend::current);
  }

  /** Ends all processes for good. */
  void end() {
    List.copyOf(pids.keySet()).forEach(VirtualProcess::kill);
  }

  /** Starts a process, even if another one is running. */
  void start() {
    VirtualProcess begun = new VirtualProcess(id, cluster.time());
    process = begun;
    core = null;
    long pid = cluster.nextPid();
    pids.put(begun, pid);
    VirtualNodeJournal journal =
        VirtualNodeJournal.ofWorker(cluster.brokerJournal(), begun, cluster.faults());
    SeededTrainingBackend backend = new SeededTrainingBackend(id, begun, cluster);
    learner = backend;
    WorkerDependencies dependencies =
        new WorkerDependencies(
            journal,
            begun,
            beat -> sendHeartbeat(begun, beat),
            backend,
            cluster.time().clock(),
            why -> endProcess(begun));
    var _ =
        journal
            .whenApplied(cluster.brokerJournal().end() - 1)
            .thenCompose(registry -> WorkerCore.announce(dependencies, id, "http://" + id, pid))
            .thenAccept(acting -> activate(begun, acting));
  }

  private void activate(VirtualProcess begun, WorkerCore acting) {
    announced.put(begun, acting);
    if (begun == process) {
      core = acting;
      activeSince = cluster.time().now();
    }
    acting.start();
    acting.open();
    cluster.group().join(begun, acting);
  }

  private CompletableFuture<?> sendHeartbeat(VirtualProcess from, Heartbeat beat) {
    return cluster.send(from, beat);
  }

  /** Kills the process as kill -9 does. The supervisor restarts it and usually reports its end. */
  void kill() {
    process().ifPresent(this::endProcess);
  }

  private void endProcess(VirtualProcess which) {
    if (!which.isAlive()) {
      return;
    }
    which.kill();
    announced.remove(which);
    long dead = Objects.requireNonNull(pids.remove(which));
    if (random.nextInt(10) < 7) {
      cluster
          .time()
          .after(Duration.ofMillis(100 + random.nextInt(900)), () -> cluster.reportExit(id, dead));
    }
    if (which == process) {
      cluster.time().after(Duration.ofMillis(1_000 + random.nextInt(7_000)), this::start);
    }
  }

  /** Ends the process as SIGTERM does: it may hand over its run first. */
  void terminate() {
    VirtualProcess old = process;
    WorkerCore leaving = core;
    if (old == null || leaving == null || !old.isAlive() || old.isSuspended()) {
      return;
    }
    var _ = leaving.shutDown().thenRun(() -> endProcess(old));
    cluster.time().after(Duration.ofSeconds(15), () -> endProcess(old));
  }
}
