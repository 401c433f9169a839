package io.trainyard.node.master.dispatch;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.AttemptOpened;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.contract.telemetry.Task;
import io.trainyard.node.master.WorkerRegistry;
import io.trainyard.node.master.dispatch.MasterDependencies.TaskSender;
import io.trainyard.node.run.JournalEntry;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens attempts on free slots and sends their tasks. For one thread; never blocks. */
final class RunScheduler {
  private static final Logger LOG = LoggerFactory.getLogger(RunScheduler.class);

  private final DecisionAppender decisions;
  private final TaskSender tasks;
  private final WorkerRegistry workers;
  private final WaitReasons waitReasons;
  private final Map<String, Long> declinedOffsets = new HashMap<>();

  RunScheduler(
      DecisionAppender decisions,
      TaskSender tasks,
      WorkerRegistry workers,
      WaitReasons waitReasons) {
    this.decisions = decisions;
    this.tasks = tasks;
    this.workers = workers;
    this.waitReasons = waitReasons;
  }

  /**
   * After a worker has declined, waits for a heartbeat that was sent after it had read its own
   * Declined. The same holds for the worker that the attempt was opened for: if its partitions have
   * moved, another worker declines in its place.
   */
  void onJournalEntry(JournalEntry entry, RunRegistry registry) {
    if (entry.event() instanceof JournalEvent.Declined declined) {
      declinedOffsets.put(declined.owner().workerId(), entry.offset());
      registry
          .find(declined.runId())
          .flatMap(Run::lastAttempt)
          .filter(attempt -> attempt.number() == declined.attempt())
          .ifPresent(attempt -> declinedOffsets.put(attempt.worker(), entry.offset()));
    }
  }

  void dispatch(RunRegistry registry) {
    QueueAssignment.plan(
            registry,
            availableWorkers(),
            waitReasons::isBeingLookedUp,
            waitReasons::readyDataset,
            attempt -> waitReasons.canRead(attempt.worker(), attempt.run(), attempt.datasetId()),
            decisions::pending)
        .forEach(attempt -> open(attempt, registry));
  }

  Map<String, Integer> freeSlots(RunRegistry registry) {
    return QueueAssignment.freeSlots(registry, availableWorkers());
  }

  /** How many slots have no run, also if a heartbeat does not show it yet. */
  int countUnassignedSlots(RunRegistry registry) {
    return QueueAssignment.unassignedSlots(registry, availableWorkers()).values().stream()
        .mapToInt(slots -> Math.max(0, slots))
        .sum();
  }

  private List<Heartbeat.OfWorker> availableWorkers() {
    return workers.up().stream()
        .filter(w -> w.foldedOffset() >= declinedOffsets.getOrDefault(w.owner().workerId(), -1L))
        .toList();
  }

  private void open(QueueAssignment.PlannedAttempt attempt, RunRegistry registry) {
    String workerId = attempt.worker().owner().workerId();
    RunError failure = waitReasons.failure(attempt.run()).orElse(null);
    Estimate earlier =
        waitReasons.earlierEstimate(attempt.run(), attempt.datasetId(), registry).orElse(null);
    Integer continuedEpoch = registry.continuedEpoch(attempt.run()).orElse(null);
    decisions.append(
        new AttemptOpened(attempt.run().id(), attempt.attempt(), workerId, attempt.datasetId()),
        openedAt -> send(attempt, openedAt, failure, earlier, continuedEpoch));
  }

  /** Sends the task once the journal has confirmed that the AttemptOpened counts. */
  private void send(
      QueueAssignment.PlannedAttempt attempt,
      long openedAt,
      @Nullable RunError runFailure,
      @Nullable Estimate earlier,
      @Nullable Integer continuedEpoch) {
    Run run = attempt.run();
    Task task =
        new Task(
            run.id(),
            attempt.attempt(),
            run.spec(),
            attempt.datasetId(),
            openedAt,
            runFailure,
            earlier,
            continuedEpoch);
    List<Integer> partitions = attempt.worker().partitions();
    int partition = partitions.get((int) Math.floorMod(openedAt, (long) partitions.size()));
    var unused =
        tasks
            .send(partition, task)
            .whenComplete((sent, failure) -> logSent(attempt, partition, failure));
  }

  private static void logSent(
      QueueAssignment.PlannedAttempt attempt, int partition, @Nullable Throwable failure) {
    var line =
        (failure == null ? LOG.atDebug() : LOG.atWarn())
            .addKeyValue("runId", attempt.run().id())
            .addKeyValue("attempt", attempt.attempt());
    String worker = attempt.worker().owner().workerId();
    if (failure == null) {
      line.log("The task was sent to {} in partition {}", worker, partition);
    } else {
      line.log(
          "the run did not reach {} and will be offered again: {}", worker, failure.getMessage());
    }
  }
}
