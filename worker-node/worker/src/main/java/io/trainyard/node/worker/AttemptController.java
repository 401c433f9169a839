package io.trainyard.node.worker;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.HandedOver;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.ScriptRunSpec;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.script.ScriptJob;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.node.run.EndReasons;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.run.SteeringList;
import io.trainyard.node.worker.WorkerDependencies.ProcessExit;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Controls one attempt on a worker, from the claim until the attempt ends. It passes requests from
 * the journal (pause, cancel, steer) to the training, and appends the training's results to the
 * journal. The last of these is the terminal event, such as Succeeded or Failed.
 *
 * <p>It runs on the worker's thread. Only the listener methods and {@link #progress} are
 * thread-safe.
 */
final class AttemptController implements TrainingSessionListener {
  /** If a training does not stop within this time, the worker process exits. */
  static final Duration STOP_TIMEOUT = Duration.ofSeconds(8);

  /** How long a shutdown waits for the last checkpoint. */
  static final Duration SAVE_TIMEOUT = Duration.ofSeconds(8);

  /** How long a cancelled training has to start saving its checkpoint, including retries. */
  static final Duration CANCEL_SAVE_TIMEOUT = Duration.ofSeconds(6);

  /** How long an exiting process waits for the journal to apply its terminal event. */
  static final Duration TERMINAL_EVENT_TIMEOUT = Duration.ofSeconds(8);

  private static final Logger LOG = LoggerFactory.getLogger(AttemptController.class);

  private final AttemptOwnership ownership;
  private final JournalEventAppender appender;
  private final JournalAvailability availability;
  private final WorkerExecutor executor;
  private final ProcessExit processExit;
  private final Runnable onEnd;
  private final AtomicLong suspendedSeconds;

  private final StallDetector stallDetector = new StallDetector();
  private final TrainingSession session;

  /**
   * Scripts are exempt from the checks for hanging trainings: a script may report nothing for
   * hours, cannot be suspended, and still uploads its results after a stop.
   */
  private final boolean script;

  private final boolean hasRanks;

  private SteeringList steering = SteeringList.NONE;
  private @Nullable StopReason stopReason;
  private @Nullable SessionOutcome outcome;
  private boolean started;
  private boolean terminalEventAppended;
  private boolean suspended;

  AttemptController(
      WorkerContext context, AttemptSpec attemptSpec, AttemptOwnership ownership, Runnable onEnd) {
    this.appender = context.appender();
    this.availability = context.availability();
    this.executor = context.executor();
    this.processExit = context.dependencies().processExit();
    this.ownership = ownership;
    this.onEnd = onEnd;
    this.suspendedSeconds = context.suspendedSeconds();

    this.script = attemptSpec.spec() instanceof ScriptRunSpec;
    this.hasRanks =
        attemptSpec.spec().asScript().map(ScriptSpec::job).map(ScriptJob::ranks).isPresent();
    this.session = context.dependencies().backend().start(attemptSpec, this);
  }

  /** Thread-safe. */
  RunProgress progress() {
    return session.progress();
  }

  /**
   * Passes new pause, cancel and steering requests to the training. Stops the training if this
   * process no longer owns the attempt.
   */
  void registryChanged(RunRegistry registry) {
    if (terminalEventAppended) {
      return;
    }
    RunPhase.Owned owned = ownership.phaseIn(registry).orElse(null);
    if (owned == null) {
      stop(StopReason.SUPERSEDED);
      return;
    }
    if (owned.intent() == RunPhase.Intent.CANCEL) {
      // A cancel with a reason comes from a search. Its trial saves no new checkpoint, so that it
      // keeps the one on which the search based its decision.
      stop(script || owned.why() != null ? StopReason.DISCARD : StopReason.CANCEL);
    } else if (owned.intent() == RunPhase.Intent.PAUSE) {
      stop(StopReason.PAUSE);
    }
    SteeringList newest = registry.find(ownership.runId()).orElseThrow().steering();
    if (!newest.equals(steering)) {
      steering = newest;
      session.steer(newest.pending());
    }
  }

  /** Asks the training to stop. A later call has an effect only if its reason is more urgent. */
  void stop(StopReason reason) {
    if (terminalEventAppended || (stopReason != null && stopReason.compareTo(reason) >= 0)) {
      return;
    }
    stopReason = reason;
    log(Level.INFO, "stopping, because " + reason.words());
    switch (reason) {
      case PAUSE -> session.saveAndStop();
      case SHUTDOWN -> {
        session.saveAndStop();
        executor.schedule(SAVE_TIMEOUT, session::stop);
      }
      case CANCEL -> {
        session.saveAndStop();
        executor.schedule(CANCEL_SAVE_TIMEOUT, session::stop);
        executor.schedule(STOP_TIMEOUT, this::enforceCancel);
      }
      case DISCARD, SUPERSEDED -> {
        session.stop();
        executor.schedule(STOP_TIMEOUT, () -> enforceStop(reason));
      }
    }
  }

  /**
   * Enforces a cancel, unless the checkpoint is still being uploaded. That can take long on a slow
   * network, so the master sets the time limit for it.
   */
  private void enforceCancel() {
    if (session.progress().phase() != RunProgress.Phase.SAVING || !session.isWaiting()) {
      enforceStop(StopReason.CANCEL);
    }
  }

  private void enforceStop(StopReason reason) {
    if (script || outcome != null || stopReason != reason || terminalEventAppended) {
      return;
    }
    if (reason == StopReason.SUPERSEDED) {
      processExit.exit("the training of a run that another worker owns did not stop");
    } else {
      handOverAndExit(reason.reasonCode());
    }
  }

  /**
   * Suspends the training while the journal is unavailable, and checks whether it hangs. The
   * worker's timer calls this once a second.
   */
  void tick() {
    if (outcome != null || terminalEventAppended) {
      return;
    }
    if (script) {
      session.recheckPermission();
      return;
    }
    setSuspended(!mayTrain());
    boolean idle = suspended || session.isWaiting();
    switch (stallDetector.tick(session.steps(), session.cpuTime(), idle)) {
      case HANGS -> handOverAndExit(EndReasons.STALLED);
      case LONG_STEP -> log(Level.INFO, "still computing; this step takes long");
      case NOTHING -> {}
    }
  }

  private void setSuspended(boolean now) {
    if (suspended != now) {
      log(Level.WARN, now ? "suspended: the journal is unavailable" : "resumed");
    }
    suspended = now;
    if (now) {
      suspendedSeconds.incrementAndGet();
    } else {
      // The training may have suspended itself, so notify it even if nothing changed here.
      session.recheckPermission();
    }
  }

  /**
   * Gives the run back to the master because its training does not respond, and then exits the
   * process.
   */
  private void handOverAndExit(String why) {
    terminalEventAppended = true;
    log(Level.ERROR, "the training hangs; handing over the run and ending the process: " + why);
    HandedOver event = ownership.handedOver(why, session.progress().iteration());
    appender.append(event, ownership::isOwner, registry -> processExit.exit(why));
    executor.schedule(TERMINAL_EVENT_TIMEOUT, () -> processExit.exit(why));
  }

  @Override
  public boolean mayTrain() {
    return !availability.mustSuspend(executor.nanoTime());
  }

  @Override
  public void ready(TrainingStart start) {
    executor.execute(() -> appendStarted(start));
  }

  private void appendStarted(TrainingStart start) {
    if (stopReason != null || terminalEventAppended) {
      return;
    }
    appender.append(
        ownership.started(start),
        ownership::isUnstarted,
        registry -> {
          if (ownership.isOwner(registry)) {
            started = true;
            session.begin();
          } else {
            stop(StopReason.SUPERSEDED);
          }
        });
  }

  @Override
  public void steeringApplied(long request, long iteration) {
    report(
        ownership.steerApplied(request, iteration),
        registry -> ownership.isSteeringPending(registry, request));
  }

  @Override
  public void epochValidated(int epoch, Score score, double loss) {
    report(
        ownership.trialReported(epoch, score, loss),
        registry -> ownership.isReportWanted(registry, epoch));
  }

  @Override
  public void checkpointSaved(Checkpoint checkpoint) {
    report(
        ownership.checkpointSaved(checkpoint),
        registry -> ownership.wouldAdvance(registry, checkpoint.iteration()));
  }

  private void report(JournalEvent event, Predicate<RunRegistry> isRelevant) {
    executor.execute(() -> appender.append(event, isRelevant, registry -> {}));
  }

  @Override
  public void ended(SessionOutcome result) {
    executor.execute(() -> finish(result));
  }

  private void finish(SessionOutcome result) {
    outcome = result;
    if (terminalEventAppended) {
      return;
    }
    terminalEventAppended = true;
    // The master ends a script with ranks, once it has heard from all of its workers.
    if (stopReason == StopReason.SUPERSEDED || (hasRanks && started)) {
      onEnd.run();
    } else {
      appender.append(
          ownership.terminalEvent(result, stopReason, started),
          ownership::isOwner,
          registry -> onEnd.run());
    }
  }

  private void log(Level level, String message) {
    if (script) {
      // Only ScriptHost may write to the log of a script's run, because it numbers the lines.
      LOG.debug("script {}: {}", ownership.runId(), message);
      return;
    }
    LOG.atLevel(level)
        .addKeyValue("runId", ownership.runId())
        .addKeyValue("attempt", ownership.attempt())
        .log("{}", message);
  }
}
