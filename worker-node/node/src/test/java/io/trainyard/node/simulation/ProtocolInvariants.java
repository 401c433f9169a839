package io.trainyard.node.simulation;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.AttemptLost;
import io.trainyard.contract.journal.JournalEvent.AttemptOpened;
import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.journal.JournalEvent.CheckpointSaved;
import io.trainyard.contract.journal.JournalEvent.Claimed;
import io.trainyard.contract.journal.JournalEvent.OwnerEvent;
import io.trainyard.contract.journal.JournalEvent.PauseRequested;
import io.trainyard.contract.journal.JournalEvent.ResumeRequested;
import io.trainyard.contract.journal.JournalEvent.RunEvent;
import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.journal.JournalEvent.WorkerStarted;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.SteerKey;
import io.trainyard.contract.run.Steering;
import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.contract.telemetry.Task;
import io.trainyard.node.run.EndReasons;
import io.trainyard.node.run.JournalEntry;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.run.RunRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks the protocol's invariants after each event. Keeps its own, simpler state instead of using
 * the reducer's: an attempt belongs to the owner whose claim counted first, until it loses the
 * attempt.
 */
final class ProtocolInvariants {
  /** 30 s without the journal, and the current iteration. */
  private static final Duration MAX_STALE_TRAINING = Duration.ofSeconds(32);

  private static final int MAX_ATTEMPTS = 40;

  private final SimulatedCluster cluster;
  private final Map<String, RunPhase.Intent> requestedIntents = new HashMap<>();
  private final Map<String, Long> submissionOffsets = new HashMap<>();
  private final Map<String, Long> checkpointIterations = new HashMap<>();
  private final Map<String, Long> closedAt = new HashMap<>();
  private final Map<String, Long> lastRounds = new HashMap<>();
  private final Map<String, RunState> endStates = new HashMap<>();
  private final Map<String, Owner> holders = new HashMap<>();
  private final Map<String, Integer> attempts = new HashMap<>();
  private final Set<String> started = new HashSet<>();
  private final List<String> violations = new ArrayList<>();
  private final LostWorkerTimingCheck lostWorkerTimingCheck;
  private final RetryCheck retries;
  private final StopRequestCheck stopRequests;
  private final ProgressCheck progress;
  private int lostAttempts;

  ProtocolInvariants(SimulatedCluster cluster) {
    this.cluster = cluster;
    UptimeTracker<MasterHost> masters =
        UptimeTracker.of(cluster.time(), cluster.masters(), MasterHost::isWorking);
    this.lostWorkerTimingCheck = new LostWorkerTimingCheck(cluster, masters, violations::add);
    this.stopRequests = new StopRequestCheck(cluster, masters, violations::add);
    var _ = new SupersededProcessCheck(cluster, violations::add);
    this.progress = new ProgressCheck(cluster.store(), cluster.metrics(), violations::add);
    this.retries = new RetryCheck(cluster.time(), cluster.workers().size(), violations::add);
    cluster.group().onCommit(this::onTaskCommitted);
    cluster.onExitReported(lostWorkerTimingCheck::onExitReported);
    cluster.onDecision(this::onDecision);
    cluster.metrics().onMetric(this::onMetric);
    cluster.heartbeats().onAppend(this::onHeartbeat);
  }

  List<String> violations() {
    return violations;
  }

  /** The number of AttemptLost events that counted. */
  int lostAttempts() {
    return lostAttempts;
  }

  /** Must be called after each event of the journal. */
  void afterEvent(JournalEntry entry, boolean counted) {
    RunRegistry registry = cluster.brokerJournal().registry();
    if (entry.event() instanceof WorkerStarted process) {
      lostWorkerTimingCheck.onProcessStart(
          process.pid(), new Owner(process.workerId(), entry.offset()));
    }
    if (entry.event() instanceof CheckpointSaved saved && !counted) {
      checkNotIgnored(saved, entry);
    }
    if (!(entry.event() instanceof RunEvent event) || !counted) {
      return;
    }
    checkSubmittedOnce(event, entry);
    Run run = registry.find(event.runId()).orElse(null);
    if (run == null) {
      return;
    }
    checkEndState(run, entry);
    if (event instanceof OwnerEvent owners) {
      checkOwnership(owners, entry);
    }
    if (event instanceof Started start) {
      checkResume(run, start, entry);
    }
    if (event instanceof CheckpointSaved saved) {
      checkAdvances(saved, entry);
    }
    if (event instanceof CheckpointSaved saved
        && cluster.store().read(saved.checkpoint()).isEmpty()
        && !cluster.store().isDamaged(saved.checkpoint())) {
      fail("I4", entry, "the current checkpoint was never stored");
    }
    if (event instanceof AttemptLost) {
      lostAttempts++;
    }
    checkIntent(run, event, entry);
    retries.afterEvent(run, event, entry, requestedIntents.containsKey(run.id()));
    stopRequests.afterEvent(run);
    progress.afterEvent(event, entry);
    if (!(run.phase() instanceof RunPhase.Owned) && holders.remove(run.id()) != null) {
      lostWorkerTimingCheck.onClose(run.id());
      closedAt.put(run.id() + "/" + attempts.get(run.id()), cluster.time().now());
    }
  }

  /** I9: a requested cancel or pause takes effect, unless the attempt ends by itself. */
  private void checkIntent(Run run, RunEvent event, JournalEntry entry) {
    if (event instanceof CancelRequested) {
      requestedIntents.put(run.id(), RunPhase.Intent.CANCEL);
    } else if (event instanceof PauseRequested) {
      requestedIntents.put(run.id(), RunPhase.Intent.PAUSE);
    } else if (event instanceof ResumeRequested) {
      requestedIntents.remove(run.id());
    } else if (event instanceof AttemptOpened && requestedIntents.containsKey(run.id())) {
      fail("I9", entry, "is opened although users requested " + requestedIntents.get(run.id()));
    }
    boolean paused = run.phase() instanceof RunPhase.Paused;
    boolean cancelled = run.phase() instanceof RunPhase.Cancelled;
    if ((paused && requestedIntents.get(run.id()) != RunPhase.Intent.PAUSE)
        || (cancelled && requestedIntents.get(run.id()) != RunPhase.Intent.CANCEL)) {
      fail("I9", entry, "is " + run.state() + " although no user requested it");
    }
  }

  private void onDecision(ReceivedHeartbeats received, JournalEvent event) {
    if (event instanceof AttemptLost lost && lost.why().equals(EndReasons.NO_HEARTBEATS)) {
      lostWorkerTimingCheck.onEviction(received, lost);
    }
  }

  private void onHeartbeat(Heartbeat heartbeat) {
    if (heartbeat instanceof Heartbeat.OfWorker worker) {
      retries.onHeartbeat(worker);
      if (!worker.withoutJournal()) {
        lostWorkerTimingCheck.onHeartbeat(worker.owner());
      }
    }
  }

  /** I13: only the first submission of a run id counts, even after the run was removed. */
  private void checkSubmittedOnce(RunEvent event, JournalEntry entry) {
    if (event instanceof Submitted
        && submissionOffsets.put(event.runId(), entry.offset()) != null) {
      fail("I13", entry, "a run id was used twice");
    }
  }

  /** I4: the current checkpoint only advances within an attempt. */
  private void checkAdvances(CheckpointSaved event, JournalEntry entry) {
    Long before = checkpointIterations.put(event.runId(), event.checkpoint().iteration());
    if (before != null && before >= event.checkpoint().iteration()) {
      fail("I4", entry, "is not beyond " + before);
    }
  }

  /** I4: a checkpoint of the owner counts if it is beyond the current one. */
  private void checkNotIgnored(CheckpointSaved event, JournalEntry entry) {
    boolean holds =
        event.owner().equals(holders.get(event.runId()))
            && Objects.equals(attempts.get(event.runId()), event.attempt())
            && started.contains(event.runId());
    if (holds
        && event.checkpoint().iteration() > checkpointIterations.getOrDefault(event.runId(), 0L)) {
      fail("I4", entry, "is ignored although it is further");
    }
  }

  /** I18: the offset of a task is not committed while its attempt waits for a claim. */
  private void onTaskCommitted(Task task) {
    cluster
        .brokerJournal()
        .registry()
        .find(task.runId())
        .filter(
            run -> run.phase() instanceof RunPhase.Open open && open.attempt() == task.attempt())
        .ifPresent(run -> fail("I18", null, run.id() + " was committed while open"));
  }

  /**
   * I11: a worker that has lost an attempt soon stops training it. If it was frozen within a round
   * of several workers, it finishes that round first.
   */
  private void onMetric(String runId, int attempt) {
    String key = runId + "/" + attempt;
    long now = cluster.time().now();
    Long closed = closedAt.get(key);
    if (closed != null && now - closed > MAX_STALE_TRAINING.toNanos()) {
      long first = lastRounds.computeIfAbsent(key, id -> now);
      if (first != now || isTrainedAlone(runId)) {
        Duration late = Duration.ofNanos(now - closed);
        fail("I11", null, key + " is trained " + late + " after it was lost");
      }
    }
  }

  private boolean isTrainedAlone(String runId) {
    return cluster
        .brokerJournal()
        .registry()
        .find(runId)
        .filter(run -> Integer.valueOf(1).equals(run.spec().training().workers()))
        .isPresent();
  }

  private void checkEndState(Run run, JournalEntry entry) {
    RunState before = endStates.get(run.id());
    if (before != null && before != run.state()) {
      fail("I1", entry, "was " + before + " and became " + run.state());
    }
    if (run.hasEnded()) {
      endStates.put(run.id(), run.state());
    }
  }

  private void checkOwnership(OwnerEvent event, JournalEntry entry) {
    if (event instanceof JournalEvent.Declined) {
      return;
    }
    if (event instanceof Claimed) {
      if (holders.containsKey(event.runId())) {
        fail("I3", entry, "claimed while " + holders.get(event.runId()) + " owned it");
      }
      if (event.attempt() <= attempts.getOrDefault(event.runId(), 0)) {
        fail("I3", entry, "an attempt was claimed twice");
      }
      attempts.put(event.runId(), event.attempt());
      holders.put(event.runId(), event.owner());
      lostWorkerTimingCheck.onClaim(event.runId(), event.attempt(), event.owner());
      started.remove(event.runId());
      return;
    }
    boolean holds =
        event.owner().equals(holders.get(event.runId()))
            && Objects.equals(attempts.get(event.runId()), event.attempt());
    if (!holds) {
      fail("I3", entry, "counts although " + holders.get(event.runId()) + " owns the attempt");
    }
    if (event instanceof Started && !started.add(event.runId())) {
      fail("I3", entry, "an attempt started twice");
    }
    boolean needsStart =
        event instanceof CheckpointSaved || event instanceof JournalEvent.Succeeded;
    if (needsStart && !started.contains(event.runId())) {
      fail("I3", entry, "counts before Started");
    }
  }

  /** I5: iterations up to an intact checkpoint are not repeated. */
  private void checkResume(Run run, Started event, JournalEntry entry) {
    checkpointIterations.put(run.id(), event.resumedFrom());
    long best =
        run.checkpoints().kept().stream()
            .filter(checkpoint -> cluster.store().read(checkpoint).isPresent())
            .mapToLong(Checkpoint::iteration)
            .max()
            .orElse(0);
    if (event.resumedFrom() < best) {
      fail(
          "I5",
          entry,
          "continues from " + event.resumedFrom() + " although " + best + " was saved");
    }
  }

  /** Must be called when no faults are left. */
  void checkFinalState(Set<String> accepted) {
    RunRegistry registry = cluster.brokerJournal().registry();
    for (String runId : accepted) {
      if (registry.find(runId).isEmpty() && !registry.removed().contains(runId)) {
        fail("I2", null, runId + " was accepted but does not exist");
      }
    }
    registry.runs().values().forEach(this::checkFinalState);
    cluster
        .invalidEvents()
        .counted()
        .forEach(invalid -> fail("I3", null, "an invalid event counted: " + invalid));
    cluster.workers().forEach(host -> checkFinalState(host));
  }

  private void checkFinalState(Run run) {
    if (!run.hasEnded()) {
      fail("I7", null, run.id() + " is still " + run.state() + ": " + run.reason());
    } else {
      progress.checkFinalState(run);
    }
    if (run.attemptNumber() > MAX_ATTEMPTS) {
      fail("I12", null, run.id() + " took " + run.attemptNumber() + " attempts");
    }
    if (run.phase() instanceof RunPhase.Succeeded succeeded) {
      long last = succeeded.result().lastIteration();
      List<Steering> steering = run.steering().requests();
      VirtualWeights undisturbed =
          VirtualWeights.uninterrupted(
              VirtualWeights.fresh(
                  run.id(), run.spec().training().hyperparameters().learningRate()),
              last,
              steering,
              Objects.requireNonNullElse(succeeded.result().workers(), List.of()));
      if (!undisturbed.name().equals(succeeded.result().modelId())) {
        fail("T1", null, run.id() + " was trained differently from its journal: " + steering);
      }
      checkLength(run, last);
    }
  }

  /** The number of epochs is that of the newest applied request, or of the submission. */
  private void checkLength(Run run, long last) {
    Optional<Steering> latest =
        run.steering().requests().stream()
            .filter(s -> s.key() == SteerKey.EPOCHS && s.applied())
            .reduce((a, b) -> b);
    double epochs =
        latest.map(Steering::value).orElse(0.0 + run.spec().training().hyperparameters().epochs());
    long requested = Math.round(epochs) * SeededTrainingBackend.ITERATIONS_PER_EPOCH;
    if ((last != requested && latest.isEmpty()) || last < requested) {
      fail("T13", null, run.id() + " trained " + last + " of " + requested + " iterations");
    }
  }

  private void checkFinalState(WorkerHost host) {
    int free = host.core().map(core -> core.freeSlots()).orElse(-1);
    if (free != 1) {
      fail("I8", null, host.id() + " has " + free + " free slots");
    }
  }

  private void fail(String invariant, @Nullable JournalEntry entry, String what) {
    violations.add(
        invariant
            + (entry == null ? "" : " at " + entry.offset() + " " + entry.event())
            + ": "
            + what);
  }
}
