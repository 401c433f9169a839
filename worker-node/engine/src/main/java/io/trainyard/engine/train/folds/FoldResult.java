package io.trainyard.engine.train.folds;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.network.LayerStatistics;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.train.TrainingListener;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The result of a {@link FoldJob}.
 *
 * @param end the fold's state after the segment; null if the fold has diverged
 */
public record FoldResult(Report report, @Nullable FoldState end) {
  /**
   * The metrics of a job, which helpers send as JSON.
   *
   * @param job the job's {@link FoldJob#name}
   * @param validations the result of each epoch that has ended
   * @param divergedLoss the loss as text, because JSON has no NaN; null unless the fold has
   *     diverged
   */
  public record Report(
      String job,
      String worker,
      List<Step> steps,
      List<EvaluationResult> validations,
      @Nullable String divergedLoss,
      Set<TrainingListener.Warning> warnings) {
    public Report {
      steps = List.copyOf(steps);
      validations = List.copyOf(validations);
      warnings = Set.copyOf(warnings);
    }

    public long items() {
      return steps.stream().mapToLong(Step::items).sum();
    }
  }

  /**
   * The metrics of one iteration.
   *
   * @param accuracy the accuracy of a recent batch; null for a regression
   * @param layers null except for a few iterations of the first fold
   */
  public record Step(
      int items,
      double loss,
      @Nullable Double accuracy,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<LayerStatistics> layers) {}
}
