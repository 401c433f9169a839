package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.contract.script.Resumption;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.contract.search.Trial;
import io.trainyard.contract.telemetry.MetricRange;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A run in REST answers: what all runs have, and its {@link RunWork}. Methods such as {@link
 * #result} return null for a script, as they do for a training that has not got that far.
 *
 * @param since when the run entered its state
 * @param reason a sentence that explains the state, such as what a queued run waits for
 * @param priority priority in the queue; higher ones start first, and 0 is the default
 * @param parent the run that this one retries, continues or clones
 * @param attempt number of the current or last attempt; 0 before the first
 * @param losses attempts that were lost or failed since the run last made progress; the third ends
 *     the run
 * @param attempts the newest 50 attempts, or the newest three in a list of runs
 * @param origin the cluster that trained an imported run; null for a run of this cluster
 * @param trial the place of the run in a search; null if it is not part of one
 * @param codedReason the same as {@code reason}, for other languages; null if only the sentence
 *     explains the state
 * @param submittedBy the name of a person; null for the host
 * @param project the one that a user chose, or else the name of the script's folder or of the
 *     dataset; exports leave the latter out
 * @param metrics the last, lowest and highest value of each metric; empty until the master has read
 *     them
 * @param work in JSON, its fields stand beside the others
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RunView(
    String runId,
    @Nullable String name,
    RunState state,
    Instant since,
    String reason,
    List<String> tags,
    @Nullable String notes,
    boolean archived,
    int priority,
    @Nullable Lineage parent,
    int attempt,
    int losses,
    @Nullable String worker,
    Instant submittedAt,
    @Nullable Instant startedAt,
    @Nullable Instant endedAt,
    @Nullable RunError error,
    List<AttemptView> attempts,
    @Nullable Origin origin,
    @Nullable Trial trial,
    @Nullable CodedReason codedReason,
    @Nullable String submittedBy,
    @Nullable String project,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, MetricRange> metrics,
    @JsonUnwrapped RunWork work) {
  public RunView {
    // An empty name or note removes the old one.
    name = name == null || name.isEmpty() ? null : name;
    notes = notes == null || notes.isEmpty() ? null : notes;
    tags = List.copyOf(tags);
    attempts = List.copyOf(attempts);
    metrics = metrics == null ? Map.of() : Map.copyOf(metrics);
  }

  /** Returns a copy with what the journal does not have. */
  public RunView with(@Nullable String ofProject, Map<String, MetricRange> ranges) {
    return new RunView(
        runId,
        name,
        state,
        since,
        reason,
        tags,
        notes,
        archived,
        priority,
        parent,
        attempt,
        losses,
        worker,
        submittedAt,
        startedAt,
        endedAt,
        error,
        attempts,
        origin,
        trial,
        codedReason,
        submittedBy,
        ofProject,
        ranges,
        work);
  }

  /**
   * The time from the start to the end, or else until now; empty before the start. A script may be
   * resumed days later, so only its attempts count.
   */
  public Optional<Duration> duration(Instant now) {
    Instant end = endedAt == null ? now : endedAt;
    Resumption resumed = work instanceof ScriptWork own ? own.script().resumed() : null;
    if (resumed == null) {
      return Optional.ofNullable(startedAt).map(start -> Duration.between(start, end));
    }
    Instant again = attempt > resumed.afterAttempt() ? attempts.getLast().startedAt() : null;
    return Optional.of(
        Duration.between(again == null ? end : again, end).plusMillis(resumed.tookMillis()));
  }

  /** The duration in seconds; null until the run has ended. */
  public @Nullable Double took() {
    return Optional.ofNullable(endedAt)
        .flatMap(this::duration)
        .map(time -> time.toMillis() / 1000.0)
        .orElse(null);
  }

  public Optional<TrainingWork> asTraining() {
    return work instanceof TrainingWork training ? Optional.of(training) : Optional.empty();
  }

  /** For code that only a training can reach. Throws an IllegalStateException for a script. */
  public TrainingWork training() {
    return asTraining().orElseThrow(() -> new IllegalStateException("the run is a script"));
  }

  /** Returns null for a training. */
  public @Nullable ScriptView script() {
    return work instanceof ScriptWork own ? own.script() : null;
  }

  public ScoreMetric scoreMetric() {
    return work.scoreMetric();
  }

  public List<Steering> steering() {
    return work instanceof TrainingWork training ? training.steering() : List.of();
  }

  public @Nullable String datasetId() {
    return work instanceof TrainingWork training ? training.datasetId() : null;
  }

  public @Nullable Checkpoint checkpoint() {
    return work instanceof TrainingWork training ? training.checkpoint() : null;
  }

  public @Nullable RunProgress progress() {
    return work instanceof TrainingWork training ? training.progress() : null;
  }

  public @Nullable RunResult result() {
    return work instanceof TrainingWork training ? training.result() : null;
  }

  public @Nullable Score testScore() {
    return work instanceof TrainingWork training ? training.testScore() : null;
  }

  public @Nullable Integer workers() {
    return work instanceof TrainingWork training ? training.workers() : null;
  }

  public @Nullable ModelChoice choice() {
    return work instanceof TrainingWork training ? training.choice() : null;
  }
}
