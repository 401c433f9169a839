package io.trainyard.contract.journal;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.EndedRun;
import io.trainyard.contract.run.Lineage;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunSpec;
import io.trainyard.contract.run.SteerKey;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.contract.script.RankPlace;
import io.trainyard.contract.search.SearchAction;
import io.trainyard.contract.search.SearchConclusion;
import io.trainyard.contract.search.SearchFinal;
import io.trainyard.contract.search.SearchSpec;
import io.trainyard.contract.search.Trial;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An event of the journal. The reducer decides from all earlier events whether an event takes
 * effect; events without effect also stay in the journal.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
  @JsonSubTypes.Type(value = JournalEvent.WorkerStarted.class, name = "WorkerStarted"),
  @JsonSubTypes.Type(value = JournalEvent.Submitted.class, name = "Submitted"),
  @JsonSubTypes.Type(value = JournalEvent.AttemptOpened.class, name = "AttemptOpened"),
  @JsonSubTypes.Type(value = JournalEvent.Claimed.class, name = "Claimed"),
  @JsonSubTypes.Type(value = JournalEvent.Declined.class, name = "Declined"),
  @JsonSubTypes.Type(value = JournalEvent.ClaimExpired.class, name = "ClaimExpired"),
  @JsonSubTypes.Type(value = JournalEvent.Started.class, name = "Started"),
  @JsonSubTypes.Type(value = JournalEvent.CheckpointSaved.class, name = "CheckpointSaved"),
  @JsonSubTypes.Type(value = JournalEvent.SteerApplied.class, name = "SteerApplied"),
  @JsonSubTypes.Type(value = JournalEvent.Succeeded.class, name = "Succeeded"),
  @JsonSubTypes.Type(value = JournalEvent.Failed.class, name = "Failed"),
  @JsonSubTypes.Type(value = JournalEvent.AttemptFailed.class, name = "AttemptFailed"),
  @JsonSubTypes.Type(value = JournalEvent.HandedOver.class, name = "HandedOver"),
  @JsonSubTypes.Type(value = JournalEvent.AttemptLost.class, name = "AttemptLost"),
  @JsonSubTypes.Type(value = JournalEvent.CancelRequested.class, name = "CancelRequested"),
  @JsonSubTypes.Type(value = JournalEvent.PauseRequested.class, name = "PauseRequested"),
  @JsonSubTypes.Type(value = JournalEvent.ResumeRequested.class, name = "ResumeRequested"),
  @JsonSubTypes.Type(value = JournalEvent.SteerRequested.class, name = "SteerRequested"),
  @JsonSubTypes.Type(value = JournalEvent.PriorityChanged.class, name = "PriorityChanged"),
  @JsonSubTypes.Type(value = JournalEvent.Annotated.class, name = "Annotated"),
  @JsonSubTypes.Type(value = JournalEvent.Removed.class, name = "Removed"),
  @JsonSubTypes.Type(value = JournalEvent.ModelRemoved.class, name = "ModelRemoved"),
  @JsonSubTypes.Type(value = JournalEvent.ModelLabelled.class, name = "ModelLabelled"),
  @JsonSubTypes.Type(value = JournalEvent.ModelUnlabelled.class, name = "ModelUnlabelled"),
  @JsonSubTypes.Type(value = JournalEvent.Imported.class, name = "Imported"),
  @JsonSubTypes.Type(value = JournalEvent.TrialReported.class, name = "TrialReported"),
  @JsonSubTypes.Type(value = JournalEvent.TrialMeasured.class, name = "TrialMeasured"),
  @JsonSubTypes.Type(value = JournalEvent.SearchSubmitted.class, name = "SearchSubmitted"),
  @JsonSubTypes.Type(value = JournalEvent.SearchControlled.class, name = "SearchControlled"),
  @JsonSubTypes.Type(value = JournalEvent.SearchEnded.class, name = "SearchEnded"),
  @JsonSubTypes.Type(value = JournalEvent.SearchRemoved.class, name = "SearchRemoved"),
  @JsonSubTypes.Type(value = ScriptEvent.ScriptStarted.class, name = "ScriptStarted"),
  @JsonSubTypes.Type(value = ScriptEvent.ScriptUpdated.class, name = "ScriptUpdated"),
  @JsonSubTypes.Type(value = ScriptEvent.ScriptEnded.class, name = "ScriptEnded"),
  @JsonSubTypes.Type(value = ScriptEvent.ScriptFilesRemoved.class, name = "ScriptFilesRemoved"),
  @JsonSubTypes.Type(value = ScriptEvent.ScriptResumed.class, name = "ScriptResumed"),
})
public sealed interface JournalEvent {

  /** An event of one run. The run's id is the key of the Kafka record. */
  sealed interface RunEvent extends JournalEvent
      permits OwnerEvent,
          ScriptEvent,
          Submitted,
          AttemptOpened,
          ClaimExpired,
          CancelRequested,
          PauseRequested,
          ResumeRequested,
          SteerRequested,
          PriorityChanged,
          Annotated,
          Removed,
          ModelRemoved,
          ModelLabelled,
          ModelUnlabelled,
          Imported {
    String runId();
  }

  /** An event that takes effect only if it comes from the owner of the current attempt. */
  sealed interface OwnerEvent extends RunEvent {
    int attempt();

    Owner owner();
  }

  /** An event of one search. It changes no run, except that it can label the best model. */
  sealed interface SearchEvent extends JournalEvent {
    String searchId();
  }

  /**
   * A worker process has started. The record's offset is the process's incarnation. The pid tells
   * which process a supervisor's report is about.
   */
  record WorkerStarted(String workerId, String address, long pid) implements JournalEvent {}

  /**
   * A user has submitted a run, or a master a trial of a search.
   *
   * @param requestHash hash of the request; it shows if a key is reused for another request
   * @param parent the run that this one retries, continues or clones
   * @param startFrom the checkpoint or model to start from; null for a new network
   * @param priority runs with a higher priority start first; null means 0
   * @param trial the place of the run in its search; null for a run of a user
   * @param given the keys of the settings that a user has given; null for trials and up to 0.6.0
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Submitted(
      String runId,
      RunSpec spec,
      String requestHash,
      @Nullable Lineage parent,
      @Nullable Checkpoint startFrom,
      @Nullable Integer priority,
      @Nullable Trial trial,
      @Nullable List<String> given)
      implements RunEvent {

    /** Creates an event for a run without a parent and with priority 0. */
    public static Submitted of(String runId, RunSpec spec, String requestHash) {
      return new Submitted(runId, spec, requestHash, null, null, null, null, null);
    }
  }

  /**
   * A master has found a free slot for the run.
   *
   * @param worker the worker with the free slot; any worker with a free slot may claim the attempt
   * @param datasetId id of the dataset that the run's dataset name stands for, fixed by the first
   *     attempt
   * @param places all workers of a script with ranks, beginning with {@code worker}; else null
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record AttemptOpened(
      String runId, int attempt, String worker, String datasetId, @Nullable List<RankPlace> places)
      implements RunEvent {}

  /** A worker claims the attempt. The first claim in the journal wins. */
  record Claimed(String runId, int attempt, Owner owner) implements OwnerEvent {}

  /** A worker rejects the attempt. */
  record Declined(String runId, int attempt, Owner owner, String why) implements OwnerEvent {}

  /** No worker has claimed the attempt in time. */
  record ClaimExpired(String runId, int attempt) implements RunEvent {}

  /**
   * The owner starts to train.
   *
   * @param resumedFrom iteration of the checkpoint it starts from; 0 if it starts from the
   *     beginning
   * @param metrics position in the metrics topic before this attempt's first metric
   * @param logs position in the logs topic before this attempt's first log line
   */
  record Started(
      String runId,
      int attempt,
      Owner owner,
      long resumedFrom,
      StreamPosition metrics,
      StreamPosition logs)
      implements OwnerEvent {}

  /** A checkpoint is stored and verified. */
  record CheckpointSaved(String runId, int attempt, Owner owner, Checkpoint checkpoint)
      implements OwnerEvent {}

  /**
   * The owner has applied a steering request.
   *
   * @param request journal offset of the SteerRequested
   * @param iteration the iteration after which the change took effect
   */
  record SteerApplied(String runId, int attempt, Owner owner, long request, long iteration)
      implements OwnerEvent {}

  record Succeeded(String runId, int attempt, Owner owner, RunResult result)
      implements OwnerEvent {}

  /** The run has failed for good: another attempt would fail in the same way. */
  record Failed(String runId, int attempt, Owner owner, RunError error, long lastIteration)
      implements OwnerEvent {}

  /** The attempt has failed, but another one may succeed. */
  record AttemptFailed(String runId, int attempt, Owner owner, RunError error, long lastIteration)
      implements OwnerEvent {}

  /** The owner gives up the attempt because of CANCEL, SHUTDOWN, STALLED or PAUSE. */
  record HandedOver(String runId, int attempt, Owner owner, String why, long lastIteration)
      implements OwnerEvent {}

  /** A master has found that the owner is lost. */
  record AttemptLost(String runId, int attempt, Owner owner, String why) implements OwnerEvent {}

  /**
   * A user cancels the run, or a search stops its trial.
   *
   * @param why the reason of the search as a sentence; null if a user cancels the run
   * @param codedReason the same as a code with values; null in events that earlier versions wrote
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record CancelRequested(String runId, @Nullable String why, @Nullable CodedReason codedReason)
      implements RunEvent {}

  /** {@code why} is the reason if a search pauses its trial; null if a user pauses the run. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record PauseRequested(String runId, @Nullable String why) implements RunEvent {}

  /**
   * {@code why} is the reason if a search resumes a trial that it has paused; null if a user
   * resumes the run.
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record ResumeRequested(String runId, @Nullable String why) implements RunEvent {}

  /** A user changes a hyperparameter while the run trains. The value is absolute. */
  record SteerRequested(String runId, SteerKey key, double value) implements RunEvent {}

  /** A user changes the run's priority in the queue. */
  record PriorityChanged(String runId, int priority) implements RunEvent {}

  /**
   * A user changes the run's name, tags, notes, project, archived flag or the threshold of its
   * model. Null leaves a value unchanged.
   *
   * @param estimate of the model with this threshold; null before 0.5.0
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Annotated(
      String runId,
      @Nullable String name,
      @Nullable List<String> tags,
      @Nullable String notes,
      @Nullable Boolean archived,
      @Nullable Double threshold,
      @Nullable Estimate estimate,
      @Nullable String project)
      implements RunEvent {
    public Annotated {
      tags = tags == null ? null : List.copyOf(tags);
    }

    public Annotated withEstimate(@Nullable Estimate measured) {
      return new Annotated(runId, name, tags, notes, archived, threshold, measured, project);
    }

    public static Annotated ofThreshold(String runId, double threshold) {
      return new Annotated(runId, null, null, null, null, threshold, null, null);
    }
  }

  /** The run is removed. Its id cannot be used again. */
  record Removed(String runId) implements RunEvent {}

  /** The run's model is removed. The run remains. */
  record ModelRemoved(String runId, String modelId) implements RunEvent {}

  /** The run's model gets this label, and any other model loses it. */
  record ModelLabelled(String runId, String label) implements RunEvent {}

  /** The run's model loses the label. */
  record ModelUnlabelled(String runId, String label) implements RunEvent {}

  /**
   * A finished run is imported from another cluster.
   *
   * @param runId a new id for this cluster
   * @param parent the imported run's parent, by its id in this cluster
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Imported(String runId, @Nullable Lineage parent, EndedRun run) implements RunEvent {}

  /**
   * A trial has completed an epoch.
   *
   * @param validationAccuracy 0 to 1
   * @param validationLoss mean cross-entropy over the validation split
   * @param validationError mean absolute error on the validation split; null unless the label is a
   *     number
   */
  record TrialReported(
      String runId,
      int attempt,
      Owner owner,
      int epoch,
      double validationAccuracy,
      double validationLoss,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Double validationError)
      implements OwnerEvent {

    public Score validationScore() {
      return validationError == null
          ? ScoreMetric.ACCURACY.of(validationAccuracy)
          : ScoreMetric.ERROR.of(validationError);
    }
  }

  /**
   * A user has submitted a search.
   *
   * @param requestHash hash of the request; it shows if a key is reused for another request
   * @param searchFinal null if the search does not compete with a default run
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record SearchSubmitted(
      String searchId, SearchSpec spec, String requestHash, @Nullable SearchFinal searchFinal)
      implements SearchEvent {}

  /**
   * The script of a trial has logged the goal of its search.
   *
   * @param trial its number
   * @param count how often it has done so
   */
  record TrialMeasured(String searchId, int trial, int count, double value)
      implements SearchEvent {}

  /** A user controls a search, or a master ends it because its time is used up. */
  record SearchControlled(String searchId, SearchAction action) implements SearchEvent {}

  /**
   * All trials of a search have ended.
   *
   * @param bestRunId the trial with the best model; null if there is none
   * @param label the label that this model gets
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record SearchEnded(
      String searchId,
      @Nullable String bestRunId,
      @Nullable String label,
      @Nullable SearchConclusion conclusion)
      implements SearchEvent {}

  /** A user has removed a search. Its id stays taken, and its trials become ordinary runs. */
  record SearchRemoved(String searchId) implements SearchEvent {}

  /** The names of all event types, for documentation and tests. */
  static List<String> typeNames() {
    return List.of(JournalEvent.class.getAnnotation(JsonSubTypes.class).value()).stream()
        .map(JsonSubTypes.Type::name)
        .toList();
  }
}
