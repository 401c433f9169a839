package io.trainyard.node.run;

import io.trainyard.contract.journal.JournalEvent.Annotated;
import io.trainyard.contract.model.Threshold;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.score.Estimate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What users give a run. It does not affect the training.
 *
 * @param threshold the {@link Threshold} of its model; null if there is none
 * @param estimate of the model with that threshold; null until that is measured
 * @param project null or empty unless a user has moved the run
 */
public record RunAnnotations(
    @Nullable String name,
    List<String> tags,
    @Nullable String notes,
    boolean archived,
    @Nullable Double threshold,
    @Nullable Estimate estimate,
    @Nullable String project) {
  public RunAnnotations {
    tags = List.copyOf(tags);
  }

  /** Returns the result of the run with the estimate for the threshold. */
  public RunResult applyTo(RunResult stored) {
    RunResult trained = stored.withEstimate();
    return threshold == null || estimate == null ? trained : trained.withThreshold(estimate);
  }

  /** Fields that are null in the event keep their value. */
  RunAnnotations with(Annotated event) {
    return new RunAnnotations(
        event.name() == null ? name : event.name(),
        event.tags() == null ? tags : event.tags(),
        event.notes() == null ? notes : event.notes(),
        event.archived() == null ? archived : event.archived(),
        threshold(event.threshold()),
        event.threshold() == null ? estimate : event.estimate(),
        event.project() == null ? project : event.project());
  }

  private @Nullable Double threshold(@Nullable Double wanted) {
    if (wanted == null) {
      return threshold;
    }
    return wanted == Threshold.EVEN ? null : wanted;
  }
}
