package io.trainyard.node.simulation;

import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.node.worker.WorkerCore;
import io.trainyard.node.worker.WorkerDependencies;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A worker process with the real core on a simulated journal, clock and training. */
public final class VirtualWorker {
  private final VirtualProcess process;
  private final VirtualNodeJournal journal;
  private final VirtualTrainingBackend backend;
  private final List<Heartbeat.OfWorker> heartbeats = new ArrayList<>();
  private final CompletableFuture<WorkerCore> announced;
  private @Nullable String endedBecause;

  /**
   * Starts the process: it reads the journal, announces itself and accepts runs.
   *
   * @param pid of the process
   * @param onHeartbeat receives each heartbeat
   */
  public VirtualWorker(
      String workerId,
      long pid,
      VirtualTime time,
      VirtualBrokerJournal brokerJournal,
      JournalFaults faults,
      VirtualCheckpointStore store,
      VirtualTrainingBackend.Settings settings,
      Consumer<Heartbeat.OfWorker> onHeartbeat) {
    this.process = new VirtualProcess(workerId, time);
    this.journal = VirtualNodeJournal.ofWorker(brokerJournal, process, faults);
    this.backend = new VirtualTrainingBackend(process, store, settings);
    WorkerDependencies dependencies =
        new WorkerDependencies(
            journal,
            process,
            heartbeat -> send(heartbeat, onHeartbeat),
            backend,
            time.clock(),
            this::halt);
    this.announced =
        journal
            .whenApplied(brokerJournal.end() - 1)
            .thenCompose(
                registry -> WorkerCore.announce(dependencies, workerId, "http://" + workerId, pid));
    var _ = announced.thenAccept(VirtualWorker::open);
  }

  private static void open(WorkerCore core) {
    core.start();
    core.open();
  }

  private CompletableFuture<?> send(
      Heartbeat.OfWorker heartbeat, Consumer<Heartbeat.OfWorker> onHeartbeat) {
    heartbeats.add(heartbeat);
    onHeartbeat.accept(heartbeat);
    return CompletableFuture.completedFuture(heartbeat);
  }

  private void halt(String why) {
    endedBecause = endedBecause == null ? why : endedBecause;
    process.kill();
  }

  public VirtualProcess process() {
    return process;
  }

  public VirtualNodeJournal journal() {
    return journal;
  }

  public VirtualTrainingBackend learner() {
    return backend;
  }

  /** The core, once the process has announced itself. */
  public WorkerCore core() {
    return announced.join();
  }

  public boolean isAnnounced() {
    return announced.isDone();
  }

  /** The heartbeats sent so far. */
  public List<Heartbeat.OfWorker> heartbeats() {
    return List.copyOf(heartbeats);
  }

  /** Why the process ended itself; null if it has not. */
  public @Nullable String endedBecause() {
    return endedBecause;
  }
}
