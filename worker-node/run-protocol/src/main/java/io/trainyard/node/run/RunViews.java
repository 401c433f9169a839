package io.trainyard.node.run;

import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.run.AttemptView;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.RunWork;
import io.trainyard.contract.run.RunWorkers;
import io.trainyard.contract.run.ScriptWork;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.run.TrainingWork;
import io.trainyard.contract.run.WorkerCountChange;
import io.trainyard.contract.script.ScriptView;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts runs to the views that REST and event streams return. */
public final class RunViews {
  private RunViews() {}

  /** How much a view contains. A run may have had thousands of attempts. */
  public enum Detail {
    FULL(50, 100),
    /** The view for lists, which also leaves out the confusion matrix. */
    SUMMARY(3, 3);

    private final int maxAttempts;
    private final int maxSteeringRequests;

    Detail(int maxAttempts, int maxSteeringRequests) {
      this.maxAttempts = maxAttempts;
      this.maxSteeringRequests = maxSteeringRequests;
    }
  }

  /**
   * Returns the view of a run.
   *
   * @param progress of the current attempt, from its worker's heartbeat
   * @param reason replaces the registry's reason if there is a better one, such as why a run waits
   */
  public static RunView of(
      Run run, @Nullable RunProgress progress, @Nullable StateExplanation reason) {
    return of(run, progress, reason, run.error(), Detail.FULL);
  }

  /**
   * Returns the view of a run with another error.
   *
   * @param error replaces the registry's error, such as the same error with the last log lines
   */
  public static RunView of(
      Run run,
      @Nullable RunProgress progress,
      @Nullable StateExplanation reason,
      @Nullable RunError error,
      Detail detail) {
    StateExplanation explained = reason == null ? StateExplanation.of(run) : reason;
    Instant started =
        run.attempts().stream()
            .map(Attempt::startedAt)
            .filter(java.util.Objects::nonNull)
            .findFirst()
            .orElse(null);
    return new RunView(
        run.id(),
        run.annotations().name(),
        run.state(),
        run.since(),
        explained.sentence(),
        run.annotations().tags(),
        run.annotations().notes(),
        run.annotations().archived(),
        run.priority(),
        run.submission().parent(),
        run.attemptNumber(),
        run.failedAttempts(),
        run.worker(),
        run.submission().submittedAt(),
        started,
        run.hasEnded() ? run.since() : null,
        error,
        last(run.attempts(), detail.maxAttempts).stream().map(RunViews::attempt).toList(),
        run.submission().origin(),
        run.submission().trial(),
        explained.coded(),
        run.spec().submittedBy(),
        run.project(),
        Map.of(),
        work(run, progress, detail));
  }

  private static RunWork work(Run run, @Nullable RunProgress progress, Detail detail) {
    ScriptView script = run.script();
    if (script != null) {
      return new ScriptWork(detail == Detail.FULL ? script : script.brief());
    }
    TrainingSpec training = run.training();
    RunResult result = run.shownResult();
    return new TrainingWork(
        training.model(),
        training.dataset(),
        run.datasetId(),
        training.hyperparameters(),
        run.resumeCheckpoint().orElse(null),
        last(run.steering().requests(), detail.maxSteeringRequests),
        progress,
        result == null || detail == Detail.FULL ? result : result.withoutConfusion(),
        workers(progress, result),
        progress == null ? null : progress.workerLimit(),
        training.choice(),
        training.predict());
  }

  private static @Nullable Integer workers(
      @Nullable RunProgress progress, @Nullable RunResult result) {
    if (result != null) {
      List<WorkerCountChange> changes = result.workers();
      return changes == null || changes.isEmpty() ? 1 : changes.getLast().workers();
    }
    if (progress == null || progress.phase() == RunProgress.Phase.LOADING) {
      return null;
    }
    RunWorkers together = progress.workers();
    return together == null ? 1 : together.count();
  }

  private static <T> List<T> last(List<T> all, int most) {
    return all.size() <= most ? all : all.subList(all.size() - most, all.size());
  }

  private static AttemptView attempt(Attempt attempt) {
    Started started = attempt.started();
    return new AttemptView(
        attempt.number(),
        attempt.worker(),
        attempt.outcome().name(),
        attempt.why(),
        attempt.openedAt(),
        attempt.startedAt(),
        attempt.endedAt(),
        attempt.resumedFrom(),
        attempt.lastIteration(),
        started == null ? null : started.metrics(),
        started == null ? null : started.logs(),
        attempt.places().isEmpty() ? null : attempt.places());
  }
}
