package io.trainyard.node.master.assignment;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.contract.telemetry.Task;
import io.trainyard.node.master.DecisionAppender;
import io.trainyard.node.master.MasterDependencies.TaskSender;
import io.trainyard.node.master.WorkerRegistry;
import io.trainyard.node.run.JournalEntry;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Assigns queued runs to workers. {@link QueueAssignment} chooses the workers; this class appends
 * an AttemptOpened event for each choice, and then sends the worker a task. It never blocks, and is
 * not thread-safe.
 */
public final class RunScheduler {
  private static final Logger LOG = LoggerFactory.getLogger(RunScheduler.class);

  private final DecisionAppender decisions;
  private final TaskSender tasks;
  private final WorkerRegistry workers;
  private final WaitReasons waitReasons;
  private final Map<String, Long> declinedOffsets = new HashMap<>();

  public RunScheduler(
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
   * Notes which workers have declined a task. Such a worker gets no new task until its heartbeat
   * shows that it has applied the Declined event, because older heartbeats may report slots that
   * are not free.
   *
   * <p>The worker that the task was meant for is noted, too. It is a different one if Kafka has
   * moved its partitions.
   */
  public void onJournalEntry(JournalEntry entry, RunRegistry registry) {
    if (entry.event() instanceof JournalEvent.Declined declined) {
      declinedOffsets.put(declined.owner().workerId(), entry.offset());
      registry
          .find(declined.runId())
          .flatMap(Run::lastAttempt)
          .filter(attempt -> attempt.number() == declined.attempt())
          .ifPresent(attempt -> declinedOffsets.put(attempt.worker(), entry.offset()));
    }
  }

  public void dispatch(RunRegistry registry) {
    QueueAssignment.plan(
            registry,
            availableWorkers(),
            waitReasons::isBeingLookedUp,
            waitReasons::readyDataset,
            decisions::pending)
        .forEach(attempt -> open(attempt, registry));
  }

  Map<String, Integer> freeSlots(RunRegistry registry) {
    return QueueAssignment.freeSlots(registry, availableWorkers());
  }

  /**
   * Counts the slots without a run according to the journal, which can be ahead of the heartbeats.
   */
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
    RunError failure = waitReasons.failure(attempt.run()).orElse(null);
    Estimate earlier =
        waitReasons.earlierEstimate(attempt.run(), attempt.datasetId(), registry).orElse(null);
    Integer continuedEpoch = registry.continuedEpoch(attempt.run()).orElse(null);
    decisions.append(
        attempt.event(), openedAt -> send(attempt, openedAt, failure, earlier, continuedEpoch));
  }

  /**
   * Sends the task to the worker. Called after the journal has accepted the AttemptOpened event.
   */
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
    var _ =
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
