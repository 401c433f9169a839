package io.trainyard.node.scale;

import io.trainyard.contract.journal.JournalEvent.CheckpointSaved;
import io.trainyard.contract.journal.JournalEvent.Claimed;
import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.journal.JournalEvent.WorkerStarted;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.contract.telemetry.Task;
import io.trainyard.node.master.MasterCore;
import io.trainyard.node.master.MasterDependencies;
import io.trainyard.node.master.assignment.DatasetReadiness;
import io.trainyard.node.master.assignment.WeightsReadiness;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.time.MonotonicTimer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** The master's real logic with simulated workers. For one thread. */
final class ScaleCluster {
  /** As long as a blob id. */
  private static final String HASH = "0".repeat(64);

  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

  final EncodedJournal journal = new EncodedJournal();
  private final ManualClock time = new ManualClock();
  private final List<Owner> workers = new ArrayList<>();
  private final Map<Integer, Integer> workerOfPartition = new HashMap<>();
  private final Map<Owner, Task> running = new HashMap<>();
  private final Queue<Heartbeat.Probe> probes = new ArrayDeque<>();
  private final MasterCore master;

  /** A clock that is advanced by hand. */
  private static final class ManualClock implements MonotonicTimer {
    private long now;

    @Override
    public long nanoTime() {
      return now;
    }

    @Override
    public void after(Duration delay, Runnable task) {
      throw new UnsupportedOperationException("the master only reads the time");
    }
  }

  ScaleCluster() {
    master =
        new MasterCore(
            "master",
            new MasterDependencies(
                journal,
                time,
                this::claim,
                this::queueProbe,
                ref -> new DatasetReadiness.Answer.Ready("dataset", List.of()),
                (run, encoder) -> new WeightsReadiness.Answer.Ready(),
                () -> 0,
                () -> false));
  }

  void submit(int runs) {
    for (int i = 0; i < runs; i++) {
      journal.appendNow(Submitted.of("run-" + i, RunScenario.spec(), "hash"));
    }
  }

  void startWorkers(int count) {
    for (int i = 0; i < count; i++) {
      String id = "worker-" + i;
      workers.add(new Owner(id, journal.appendNow(new WorkerStarted(id, "http://" + id, i + 1))));
      workerOfPartition.put(i, i);
    }
  }

  int countRunning() {
    return running.size();
  }

  /** Sends one heartbeat of each worker; the master ticks after each. */
  void sendHeartbeats() {
    for (int i = 0; i < workers.size(); i++) {
      sendHeartbeat(i);
    }
  }

  /** Advances the time and returns the pending probes. */
  void advance(Duration span) {
    time.now += span.toNanos();
    master.tick();
    while (!probes.isEmpty()) {
      master.onHeartbeat(probes.remove(), NOON);
    }
  }

  /** Completes the current run of each worker and sends a heartbeat with a free slot. */
  void finishAll() {
    for (int i = 0; i < workers.size(); i++) {
      Owner owner = workers.get(i);
      Task task = running.remove(owner);
      if (task != null) {
        String run = task.runId();
        journal.appendNow(new CheckpointSaved(run, task.attempt(), owner, checkpoint(run)));
        journal.appendNow(new Succeeded(run, task.attempt(), owner, RunScenario.result()));
      }
      sendHeartbeat(i);
    }
  }

  private static Checkpoint checkpoint(String run) {
    return new Checkpoint(HASH.substring(run.length()) + run, 1_000_000, 1, 430, 0.9, null, null);
  }

  private void sendHeartbeat(int worker) {
    Owner owner = workers.get(worker);
    boolean busy = running.containsKey(owner);
    master.onHeartbeat(
        new Heartbeat.OfWorker(
            owner,
            journal.registry().offset(),
            "http://" + owner.workerId(),
            "cpu",
            1,
            busy ? 0 : 1,
            List.of(worker),
            List.of(),
            List.of(),
            false,
            null,
            NOON,
            null,
            null),
        NOON);
    master.tick();
  }

  private CompletableFuture<?> claim(int partition, Task task) {
    Owner owner = workers.get(workerOfPartition.getOrDefault(partition, 0));
    journal.appendNow(new Claimed(task.runId(), task.attempt(), owner));
    journal.appendNow(
        new Started(task.runId(), task.attempt(), owner, 0, RunScenario.START, RunScenario.START));
    running.put(owner, task);
    return CompletableFuture.completedFuture(null);
  }

  private CompletableFuture<?> queueProbe(String id, long number, long offset) {
    probes.add(new Heartbeat.Probe(id, number, offset, NOON));
    return CompletableFuture.completedFuture(null);
  }

  /** The number of runs that have ended. */
  long countEnded() {
    return IntStream.range(0, journal.registry().runs().size())
        .filter(i ->
            journal.registry().find("run-" + i).orElseThrow().phase() instanceof RunPhase.Ended)
        .count();
  }
}
