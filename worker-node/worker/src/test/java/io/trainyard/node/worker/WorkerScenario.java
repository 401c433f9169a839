package io.trainyard.node.worker;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.AttemptLost;
import io.trainyard.contract.journal.JournalEvent.AttemptOpened;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.telemetry.Task;
import io.trainyard.node.run.JournalEntry;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.simulation.SeededJournalFaults;
import io.trainyard.node.simulation.VirtualBrokerJournal;
import io.trainyard.node.simulation.VirtualCheckpointStore;
import io.trainyard.node.simulation.VirtualTime;
import io.trainyard.node.simulation.VirtualTrainingBackend;
import io.trainyard.node.simulation.VirtualTrainingSession;
import io.trainyard.node.simulation.VirtualWorker;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/** Simulates workers in virtual time; the test plays the master. */
final class WorkerScenario {
  static final String RUN = "r1";
  private static final Duration LIMIT = Duration.ofMinutes(10);

  final VirtualTime time = new VirtualTime();
  final VirtualBrokerJournal brokerJournal = new VirtualBrokerJournal(time);
  final VirtualCheckpointStore store = new VirtualCheckpointStore();
  final SeededJournalFaults faults = new SeededJournalFaults(1, 0);
  private long pid = 100;

  VirtualWorker worker(String id) {
    VirtualWorker worker =
        new VirtualWorker(
            id,
            pid++,
            time,
            brokerJournal,
            faults,
            store,
            VirtualTrainingBackend.Settings.usual(),
            heartbeat -> {});
    await(worker::isAnnounced);
    advance(Duration.ofSeconds(1));
    return worker;
  }

  void submit() {
    brokerJournal.append(Submitted.of(RUN, RunScenario.spec(), "hash"));
  }

  /** Opens the run's next attempt and gives its task to a worker. */
  Task open(VirtualWorker worker) {
    int attempt = run().attemptNumber() + 1;
    String id = worker.process().name();
    long offset = brokerJournal.append(new AttemptOpened(RUN, attempt, id, "dataset", null));
    Task task = new Task(RUN, attempt, RunScenario.spec(), "dataset", offset, null, null, null);
    var _ = worker.core().offer(task);
    return task;
  }

  /** A worker that has trained for some iterations. */
  VirtualWorker training(String id) {
    VirtualWorker worker = worker(id);
    if (brokerJournal.registry().find(RUN).isEmpty()) {
      submit();
    }
    open(worker);
    await(() -> state() == RunState.RUNNING);
    await(() -> training(worker).iteration() > training(worker).assignment().attempt());
    return worker;
  }

  static VirtualTrainingSession training(VirtualWorker worker) {
    return worker.learner().last();
  }

  void loseAttempt(String why) {
    Run run = run();
    Owner owner = Objects.requireNonNull(run.lastAttempt().orElseThrow().owner());
    brokerJournal.append(new AttemptLost(RUN, run.attemptNumber(), owner, why));
  }

  Run run() {
    return brokerJournal.registry().find(RUN).orElseThrow();
  }

  RunState state() {
    return run().state();
  }

  void advance(Duration duration) {
    time.advance(duration);
  }

  void await(BooleanSupplier condition) {
    if (!time.advanceUntil(condition, LIMIT)) {
      throw new AssertionError(
          "the condition was not met in time; the journal: " + brokerJournal.entries());
    }
  }

  /** The events of this type that had an effect, in order. */
  <T extends JournalEvent> List<T> counted(Class<T> type) {
    return brokerJournal.entries().stream()
        .filter(entry -> brokerJournal.decision(entry.offset()).counted())
        .map(JournalEntry::event)
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  <T extends JournalEvent> List<T> appended(Class<T> type) {
    return brokerJournal.entries().stream()
        .map(JournalEntry::event)
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }
}
