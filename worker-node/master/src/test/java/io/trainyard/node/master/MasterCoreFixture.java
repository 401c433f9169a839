package io.trainyard.node.master;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.contract.telemetry.Task;
import io.trainyard.node.master.assignment.DatasetReadiness;
import io.trainyard.node.master.assignment.WeightsReadiness;
import io.trainyard.node.run.JournalEntry;
import io.trainyard.node.run.RunScenario;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A master with a journal in memory, and a time that the test advances. */
abstract class MasterCoreFixture {
  static final Duration TICK = Duration.ofSeconds(1);

  final ManualTimer timer = new ManualTimer();
  final InMemoryJournal journal = new InMemoryJournal();
  final RunScenario scenario = journal.scenario;
  final List<Task> tasks = new ArrayList<>();
  final List<Heartbeat.Probe> probesInFlight = new ArrayList<>();
  final Owner one = scenario.worker("worker-1");
  WeightsReadiness.Answer weights = new WeightsReadiness.Answer.Ready();
  MasterCore core = master("first");

  RunScenario submitWithEncoder(String runId) {
    Hyperparameters settings = new Hyperparameters(1, 8, 0.001, 1, Map.of("encoder", "resnet18"));
    TrainingSpec spec = TrainingSpec.of(ModelType.MLP, "photos", settings, null, List.of());
    return scenario.then(JournalEvent.Submitted.of(runId, spec, "hash"));
  }

  MasterCore master(String id) {
    return new MasterCore(
        id,
        new MasterDependencies(
            journal,
            timer,
            (partition, task) -> {
              tasks.add(task);
              return CompletableFuture.completedFuture(null);
            },
            (masterId, number, offset) -> {
              probesInFlight.add(new Heartbeat.Probe(masterId, number, offset, Instant.EPOCH));
              return CompletableFuture.completedFuture(null);
            },
            ref -> new DatasetReadiness.Answer.Ready("dataset of " + ref, List.of()),
            (run, encoder) -> weights,
            () -> 0,
            () -> false));
  }

  void receive(TestHeartbeat testHeartbeat) {
    core.onHeartbeat(testHeartbeat.build(), Instant.EPOCH);
  }

  void apply(JournalEvent event) {
    scenario.then(event);
    long offset = scenario.registry().offset();
    core.onJournalEntry(
        new JournalEntry(offset, Instant.EPOCH, event), scenario.decision(), scenario.registry());
  }

  /** Ticks once a second; probes return within that second. */
  void advance(int count, Owner... alive) {
    for (int i = 0; i < count; i++) {
      timer.pass(TICK);
      core.tick();
      List<Heartbeat.Probe> read = List.copyOf(probesInFlight);
      probesInFlight.clear();
      read.forEach(probe -> core.onHeartbeat(probe, Instant.EPOCH));
      for (Owner owner : alive) {
        receive(TestHeartbeat.of(owner).busy());
      }
      core.tick();
    }
  }
}
