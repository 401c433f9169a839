package io.trainyard.node.run;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.model.Threshold;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunSpec;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.script.RankOptions;
import io.trainyard.contract.script.Resumption;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptJob;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.contract.team.Person;
import io.trainyard.contract.telemetry.Counting;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/**
 * The state of a run, as it follows from its events. Immutable.
 *
 * @param datasetId the id of its dataset; null until the first attempt is opened
 * @param failedAttempts attempts that were lost or failed since the run last advanced; three end
 *     the run
 * @param script what a script has reported; null for other runs
 */
public record Run(
    Submission submission,
    RunStatus status,
    RunAnnotations annotations,
    int priority,
    @Nullable String datasetId,
    PVector<Attempt> attempts,
    int failedAttempts,
    KeptCheckpoints checkpoints,
    SteeringList steering,
    boolean modelRemoved,
    @Nullable ScriptView script) {

  static Run submitted(Submission submission, int priority, RunStatus status) {

    RunAnnotations annotations =
        new RunAnnotations(
            submission.spec().name(), submission.spec().tags(), null, false, null, null, null);
    return new Run(
        submission,
        status,
        annotations,
        priority,
        null,
        TreePVector.empty(),
        0,
        KeptCheckpoints.NONE,
        SteeringList.NONE,
        false,
        submission.spec().asScript().map(ScriptView::of).orElse(null));
  }

  public String id() {
    return submission.runId();
  }

  public long submittedOffset() {
    return submission.offset();
  }

  public RunSpec spec() {
    return submission.spec();
  }

  /** For code that only a training can reach, such as that for its model. */
  public TrainingSpec training() {
    return spec().training();
  }

  /** Who has submitted it: the name of a person, or {@link Person#HOST}. */
  public String person() {
    return Person.nameOf(spec().submittedBy());
  }

  public RunPhase phase() {
    return status.phase();
  }

  public Instant since() {
    return status.since();
  }

  public String reason() {
    return status.reason();
  }

  public RunState state() {
    return phase().state();
  }

  /** Whether it is a script that its user has started, also after its end. */
  public boolean isTracked() {
    return script != null && script.spec().job() == null;
  }

  public boolean isScript() {
    return script != null;
  }

  /** The files that a script keeps; none for other runs. */
  public List<ScriptFile> files() {
    return script == null ? List.of() : script.files();
  }

  /** Returns null unless it is a script that has been resumed. */
  public @Nullable Resumption resumed() {
    return script == null ? null : script.resumed();
  }

  /** Returns empty unless it is a script that the cluster runs. */
  public Optional<ScriptJob> job() {
    return spec().asScript().map(ScriptSpec::job);
  }

  /** Returns empty unless it is a script that runs as ranks. */
  public Optional<RankOptions> ranks() {
    return job().map(ScriptJob::ranks);
  }

  /** Whether its ranks have started. Then only the master ends it, once it has heard from all. */
  public boolean hasRunningRanks() {
    return ranks().isPresent() && phase() instanceof RunPhase.Owned owned && owned.started();
  }

  /** How many workers it needs at the same time. */
  public int neededWorkers() {
    return ranks().map(RankOptions::workers).orElse(1);
  }

  public boolean hasEnded() {
    return phase() instanceof RunPhase.Ended;
  }

  /** Returns whether it is paused or pausing because its search requested it. */
  public boolean isPausedBySearch() {
    return phase() instanceof RunPhase.Owned owned
        ? owned.intent() == RunPhase.Intent.PAUSE && owned.why() != null
        : phase() instanceof RunPhase.Paused paused && paused.why() != null;
  }

  /** Returns the worker of its current or last attempt; null while it is queued or paused. */
  public @Nullable String worker() {
    return phase() instanceof RunPhase.Queued || phase() instanceof RunPhase.Paused || isTracked()
        ? null
        : lastAttempt().map(Attempt::worker).orElse(null);
  }

  public @Nullable RunResult result() {
    return phase() instanceof RunPhase.Succeeded succeeded ? succeeded.result() : null;
  }

  /**
   * Returns the result as users see it: with an estimate, and while the run has its model, with the
   * estimate for the threshold.
   */
  public @Nullable RunResult shownResult() {
    RunResult stored = result();
    return stored == null ? null : hasModel() ? annotations.applyTo(stored) : stored.withEstimate();
  }

  /** Returns the run without its threshold, which an export holds apart from the result. */
  public Run asTrained() {
    return with(annotations.with(JournalEvent.Annotated.ofThreshold(id(), Threshold.EVEN)));
  }

  public @Nullable RunError error() {
    return phase() instanceof RunPhase.Failed failed ? failed.error() : null;
  }

  /** The project that a user has chosen, or else that of its script; null without both. */
  public @Nullable String project() {
    String chosen = annotations.project();
    return chosen != null && !chosen.isEmpty()
        ? chosen
        : script == null ? null : script.spec().project();
  }

  public boolean hasModel() {
    return modelId().isPresent();
  }

  public boolean hasModel(String id) {
    return modelId().filter(id::equals).isPresent();
  }

  public Optional<String> modelId() {
    return phase() instanceof RunPhase.Succeeded succeeded && !modelRemoved
        ? Optional.ofNullable(succeeded.result().modelId())
        : Optional.empty();
  }

  /** Returns the blob with the held-out answers of its model, which go when the model goes. */
  public Optional<String> answersId() {
    return Optional.ofNullable(result()).filter(result -> hasModel()).map(RunResult::answersId);
  }

  /** Returns its position in the queue, also if it is not queued at the moment. */
  public QueuePosition queuePosition() {
    return new QueuePosition(priority, submittedOffset());
  }

  /** Returns the number of the current or last attempt; 0 before the first. */
  public int attemptNumber() {
    return attempts.size();
  }

  public Optional<Attempt> lastAttempt() {
    return attempts.isEmpty() ? Optional.empty() : Optional.of(attempts.getLast());
  }

  /** The state to continue from: the newest checkpoint, else the one it was submitted with. */
  public Optional<Checkpoint> resumeCheckpoint() {
    if (phase() instanceof RunPhase.Succeeded) {
      return Optional.empty();
    }
    return checkpoints.newest().or(() -> Optional.ofNullable(submission.startFrom()));
  }

  /** Which of its metrics and log lines count. */
  public Counting counting() {
    Counting counting = Counting.EVERYTHING;
    for (Attempt attempt : attempts) {
      Started started = attempt.started();
      if (attempt.isSetAside()) {
        counting = counting.ended(attempt.number(), Counting.SET_ASIDE);
      } else if (started != null && !isScript()) {
        counting =
            counting.started(attempt.number(), started.resumedFrom(), started.logs().offset());
        Long last = attempt.lastIteration();
        counting = last == null ? counting : counting.ended(attempt.number(), last);
      }
    }
    return counting;
  }

  Run enterPhase(RunPhase next, Instant at, String why) {
    return with(new RunStatus(next, at, why));
  }

  /** Keeps {@code since}, because users see the same state as before. */
  Run replacePhase(RunPhase next, String why) {
    return with(new RunStatus(next, since(), why));
  }

  Run withLastAttempt(Attempt changed) {
    return with(attempts.with(attempts.size() - 1, isScript() ? changed.ofScript(false) : changed));
  }

  Run with(RunSpec next) {
    return copy(parts -> parts.submission = submission.with(next));
  }

  Run with(RunStatus next) {
    return copy(parts -> parts.status = next);
  }

  Run with(RunAnnotations next) {
    return copy(parts -> parts.annotations = next);
  }

  Run with(PVector<Attempt> next) {
    return copy(parts -> parts.attempts = next);
  }

  Run with(KeptCheckpoints next) {
    return copy(parts -> parts.checkpoints = next);
  }

  Run with(SteeringList next) {
    return copy(parts -> parts.steering = next);
  }

  public Run with(ScriptView next) {
    return copy(parts -> parts.script = next);
  }

  Run withPriority(int next) {
    return copy(parts -> parts.priority = next);
  }

  Run withDataset(String next) {
    return copy(parts -> parts.datasetId = next);
  }

  Run withFailedAttempts(int next) {
    return copy(parts -> parts.failedAttempts = next);
  }

  Run withoutModel() {
    return copy(parts -> {
      parts.modelRemoved = true;
      parts.checkpoints = checkpoints.none();
    });
  }

  /** Returns the run as it is after its search was removed. */
  Run withoutTrial() {
    return copy(parts -> parts.submission = submission.withoutTrial());
  }

  private Run copy(Consumer<Parts> change) {
    Parts parts = new Parts();
    change.accept(parts);
    return new Run(
        parts.submission,
        parts.status,
        parts.annotations,
        parts.priority,
        parts.datasetId,
        parts.attempts,
        parts.failedAttempts,
        parts.checkpoints,
        parts.steering,
        parts.modelRemoved,
        parts.script);
  }

  /** The components that events can change. */
  private final class Parts {
    private Submission submission = Run.this.submission;
    private RunStatus status = Run.this.status;
    private RunAnnotations annotations = Run.this.annotations;
    private int priority = Run.this.priority;
    private @Nullable String datasetId = Run.this.datasetId;
    private PVector<Attempt> attempts = Run.this.attempts;
    private int failedAttempts = Run.this.failedAttempts;
    private KeptCheckpoints checkpoints = Run.this.checkpoints;
    private SteeringList steering = Run.this.steering;
    private boolean modelRemoved = Run.this.modelRemoved;
    private @Nullable ScriptView script = Run.this.script;
  }
}
