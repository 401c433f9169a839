package io.trainyard.node.worker;

import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.telemetry.Task;
import io.trainyard.engine.diagnosis.FailedSettings;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.worker.TrainingSessionListener.SessionOutcome;
import io.trainyard.node.worker.TrainingSessionListener.TrainingStart;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs this worker's ranks of a script that another worker has claimed. The journal has named it
 * for them, so it claims nothing, and its reports go to the master. For the worker's thread.
 */
final class FurtherRanks {
  private static final Logger LOG = LoggerFactory.getLogger(FurtherRanks.class);

  /** A backup, or a GPU that is just being freed, refuses only briefly. */
  private static final Duration TIME_TO_REFUSE = ScriptLimits.RANK_PATIENCE.dividedBy(2);

  private final WorkerContext context;
  private final Owner owner;
  private final Slot slot;

  /** The journal offset of the last claim whose ranks it has started. */
  private long joined;

  private volatile @Nullable Running running;

  private long refusedClaim = -1;
  private long refusedAtNanos;

  private record Running(String runId, long claim, TrainingSession session) {}

  /** A script must not start twice, so a process leaves alone what was claimed before its start. */
  FurtherRanks(WorkerContext context, Owner owner, Slot slot) {
    this.context = context;
    this.owner = owner;
    this.slot = slot;
    this.joined = owner.incarnation();
  }

  /** Thread-safe. */
  Optional<TrainingSession> session() {
    return Optional.ofNullable(running).map(Running::session);
  }

  void update(RunRegistry registry) {
    Running now = running;
    if (now == null) {
      registry.dispatchedRuns().filter(this::needsThisWorker).findFirst().ifPresent(this::join);
    } else if (registry.find(now.runId()).filter(run -> claimOf(run) == now.claim()).isEmpty()) {
      now.session().stop();
    }
  }

  private boolean needsThisWorker(Run run) {
    return claimOf(run) > joined
        && run.lastAttempt().orElseThrow().workers().indexOf(owner.workerId()) > 0;
  }

  /** Returns -1 unless its ranks have started. */
  private static long claimOf(Run run) {
    return run.hasRunningRanks() && run.phase() instanceof RunPhase.Owned owned
        ? owned.claimedOffset()
        : -1;
  }

  private void join(Run run) {
    Task task =
        new Task(run.id(), run.attemptNumber(), run.spec(), "", claimOf(run), null, null, null);
    if (!slot.takeWithoutClaim(task)) {
      return;
    }
    TrainingBackend backend = context.dependencies().backend();
    Optional<String> refusal = backend.reserve(run);
    if (refusal.isPresent()) {
      slot.release();
      refuse(run, refusal.get());
      return;
    }
    joined = claimOf(run);
    AttemptSpec attempt = AttemptSpec.of(task, run, FailedSettings.NONE);
    running = new Running(run.id(), joined, backend.start(attempt, new Listener()));
  }

  /** Each update tries again, until this tells the master the reason. */
  private void refuse(Run run, String why) {
    long now = context.executor().nanoTime();
    if (refusedClaim != claimOf(run)) {
      LOG.warn("The ranks of run {} wait, because this worker {}", run.id(), why);
      refusedClaim = claimOf(run);
      refusedAtNanos = now;
    } else if (now - refusedAtNanos >= TIME_TO_REFUSE.toNanos()) {
      joined = refusedClaim;
      context.dependencies().backend().withdraw(run, why);
    }
  }

  /** A script has neither steering, epochs nor checkpoints of which Trainyard knows. */
  private final class Listener implements TrainingSessionListener {
    @Override
    public void ready(TrainingStart start) {
      context.executor().execute(() -> session().ifPresent(TrainingSession::begin));
    }

    @Override
    public void ended(SessionOutcome outcome) {
      context
          .executor()
          .execute(() -> {
            running = null;
            slot.release();
          });
    }

    @Override
    public boolean mayTrain() {
      return true;
    }

    @Override
    public void steeringApplied(long request, long iteration) {}

    @Override
    public void epochValidated(int epoch, Score score, double loss) {}

    @Override
    public void checkpointSaved(Checkpoint checkpoint) {}
  }
}
