package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.contract.search.Trial;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A run in REST answers.
 *
 * @param since when the run entered its state
 * @param reason a sentence that explains the state, such as what a queued run waits for
 * @param dataset the requested id or name
 * @param datasetId the dataset for which {@code dataset} stands, as soon as it is determined
 * @param hyperparameters the submitted hyperparameters; {@code steering} lists later changes
 * @param priority priority in the queue; higher ones start first, and 0 is the default
 * @param parent the run that this one retries, continues or clones
 * @param attempt number of the current or last attempt; 0 before the first
 * @param losses attempts that were lost or failed since the run last made progress; the third ends
 *     the run
 * @param checkpoint the checkpoint from which the next attempt would continue
 * @param steering requested changes of hyperparameters in the order of the requests; the newest
 *     100, or the newest three in a list of runs
 * @param progress progress of the current attempt; null if no worker owns the run
 * @param attempts the newest 50 attempts, or the newest three in a list of runs
 * @param origin the cluster that trained an imported run; null for a run of this cluster
 * @param trial the place of the run in a search; null if it is not part of one
 * @param codedReason the same as {@code reason}, for other languages; null if only the sentence
 *     explains the state
 * @param workers how many workers train the run together now, or trained it at the end; null if it
 *     does not train, or ended without a result
 * @param workerLimit why that is only one although more were requested, else null
 * @param choice why the master has chosen the model type; null if the request named it
 * @param predict the kind of label; null for classes, and if the dataset was not yet stored
 * @param submittedBy the name of a person; null for the host
 * @param script null unless the run is that of a user's script. It has the model type MLP, the name
 *     of its file and the defaults. It has no result
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RunView(
    String runId,
    @Nullable String name,
    RunState state,
    Instant since,
    String reason,
    ModelType model,
    String dataset,
    @Nullable String datasetId,
    Hyperparameters hyperparameters,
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
    @Nullable Checkpoint checkpoint,
    List<Steering> steering,
    @Nullable RunProgress progress,
    @Nullable RunResult result,
    @Nullable RunError error,
    List<AttemptView> attempts,
    @Nullable Origin origin,
    @Nullable Trial trial,
    @Nullable CodedReason codedReason,
    @Nullable Integer workers,
    @Nullable CodedReason workerLimit,
    @Nullable ModelChoice choice,
    @Nullable LabelKind predict,
    @Nullable String submittedBy,
    @Nullable ScriptView script) {
  public RunView {
    // An empty name or note removes the old one.
    name = name == null || name.isEmpty() ? null : name;
    notes = notes == null || notes.isEmpty() ? null : notes;
    tags = List.copyOf(tags);
    steering = List.copyOf(steering);
    attempts = List.copyOf(attempts);
  }

  public LabelKind labelKind() {
    return LabelKind.orClasses(predict);
  }

  /** The name of its model type, or "script". */
  public String modelName() {
    return script != null ? "script" : model.name();
  }

  /** What the scores of this run measure. */
  public ScoreMetric scoreMetric() {
    if (result != null && result.testScore().metric() == ScoreMetric.F1) {
      return ScoreMetric.F1;
    }
    ScoreMetric metric = ScoreMetric.forLabel(labelKind());

    // A run may have been submitted before its dataset, and so without its label.
    boolean number =
        (result != null && Score.errorOf(result.testScore()) != null)
            || (progress != null && progress.validationError() != null)
            || (checkpoint != null && checkpoint.validationError() != null);
    if (number) {
      return ScoreMetric.ERROR;
    }
    return result != null && !metric.isShare() ? ScoreMetric.ACCURACY : metric;
  }

  /** Returns null until the run has succeeded. */
  public @Nullable Score testScore() {
    Score score = result == null ? null : result.testScore();
    // A result without an estimate does not know its metric.
    return score == null || !labelKind().hasBoxes() ? score : score.as(scoreMetric());
  }

  /** How many epochs have begun. Steering cannot reduce the number of epochs below it. */
  public int begunEpochs() {
    return Math.max(
        result == null ? 0 : result.epochs(),
        Math.max(
            progress == null ? 0 : progress.epoch(), checkpoint == null ? 0 : checkpoint.epoch()));
  }

  /** Returns whether its model has trees, or is to get them. */
  public boolean hasTrees() {
    return hyperparameters.trees() && (result == null || !result.lacksTrees());
  }

  /** Returns whether its encoder is fine-tuned, or is to be. */
  public boolean hasAdapters() {
    return hyperparameters.fineTunes() && (result == null || !result.keptFrozenEncoder());
  }
}
