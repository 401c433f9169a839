package io.trainyard.contract.search;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.contract.script.ScriptSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A search in REST answers.
 *
 * @param reason a sentence that explains the state
 * @param dataset the requested id or name; empty for a script
 * @param space the hyperparameters that vary, as they were requested
 * @param runs number of trials that the search makes at most
 * @param epochs maximum number of epochs of a trial; 0 while it is unknown
 * @param epochsTrained completed epochs of all trials
 * @param activeSeconds time since the first trial was submitted, without pauses
 * @param bestRunId the trial with the best validation accuracy so far
 * @param label the label that the best model got at the end
 * @param command the command that repeats the best trial
 * @param trials in order of their numbers; empty in a list of searches
 * @param encoder the encoder of all trials; null if they have none, or different ones
 * @param choice why the master has chosen the model type; null if the request named it
 * @param bestError validation error of the best trial; null unless the label is a number
 * @param withinNoise numbers of the other trials that are not significantly worse than the best
 *     trial; empty in a list of searches
 * @param predict the kind of label; null for classes, and if the dataset was not yet stored
 * @param finalRunIds the runs that it has submitted after its trials; they are no trials
 * @param conclusion null until it has finished, and if there is no default run to compare with
 * @param submittedBy the name of a person; null for the host
 * @param script with its placeholders, and without its secrets; null if the trials are trainings. A
 *     search over a script has a goal in place of a model and a dataset, and counts each logged
 *     value of the goal as an epoch
 * @param bestValue the goal's last value in the best trial
 * @param codedReason why a search over a script waits or has given up; otherwise null
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SearchView(
    String searchId,
    @Nullable String name,
    SearchState state,
    String reason,
    @Nullable ModelType model,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) String dataset,
    SearchMethod method,
    Map<String, String> space,
    int runs,
    @Nullable Integer minutes,
    int epochs,
    Instant submittedAt,
    @Nullable Instant endedAt,
    int submittedTrials,
    int endedTrials,
    long epochsTrained,
    long activeSeconds,
    @Nullable String bestRunId,
    @Nullable Double bestAccuracy,
    @Nullable String label,
    @Nullable String command,
    List<TrialView> trials,
    @Nullable String encoder,
    @Nullable ModelChoice choice,
    @Nullable Double bestError,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Integer> withinNoise,
    @Nullable LabelKind predict,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> finalRunIds,
    @Nullable SearchConclusion conclusion,
    @Nullable String submittedBy,
    @Nullable ScriptSpec script,
    @Nullable SearchGoal goal,
    @Nullable Double bestValue,
    @Nullable CodedReason codedReason) {

  public SearchView {
    dataset = dataset == null ? "" : dataset;
    withinNoise = withinNoise == null ? List.of() : List.copyOf(withinNoise);
    finalRunIds = finalRunIds == null ? List.of() : List.copyOf(finalRunIds);
    space = Collections.unmodifiableMap(new LinkedHashMap<>(space));
    trials = List.copyOf(trials);
  }

  /**
   * About how long it takes until all trials have ended or the minutes are over; empty while that
   * is unknown.
   */
  @JsonIgnore
  public Optional<Duration> timeLeft() {
    if (state != SearchState.RUNNING || !finalRunIds.isEmpty()) {
      return Optional.empty();
    }
    Duration active = Duration.ofSeconds(activeSeconds);
    Optional<Duration> limit =
        Optional.ofNullable(minutes).map(all -> Duration.ofMinutes(all).minus(active));
    Optional<Duration> trials =
        endedTrials == 0
            ? Optional.empty()
            : Optional.of(active.multipliedBy(runs - (long) endedTrials).dividedBy(endedTrials));
    return Stream.concat(limit.stream(), trials.stream())
        .min(Comparator.naturalOrder())
        .filter(left -> !left.isNegative());
  }

  public @Nullable Score bestScore() {
    Score best = Score.of(bestAccuracy, bestError);
    return best == null ? null : best.as(scoreMetric());
  }

  /** Orders its trials by their scores or values, and puts those without one last. */
  public Comparator<TrialView> bestFirst() {
    return goal == null
        ? Comparator.comparing(TrialView::validationScore, Score.BEST_FIRST)
        : Comparator.comparing(TrialView::value, goal.bestFirst());
  }

  public LabelKind labelKind() {
    return LabelKind.orClasses(predict);
  }

  /** What the search optimises. */
  public ScoreMetric scoreMetric() {

    return bestError == null ? ScoreMetric.forLabel(labelKind()) : ScoreMetric.ERROR;
  }
}
