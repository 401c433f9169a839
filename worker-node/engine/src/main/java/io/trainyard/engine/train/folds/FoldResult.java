package io.trainyard.engine.train.folds;

import io.trainyard.engine.targets.EvaluationResult;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a {@link FoldJob}.
 *
 * @param end null if the fold has diverged
 */
public record FoldResult(Report report, @Nullable FoldState end) {
  /**
   * What has happened during the job.
   *
   * @param job its name
   * @param validations one for each epoch that has ended
   * @param divergedLoss as text, because JSON has no NaN; null unless the fold has diverged
   */
  public record Report(
      String job,
      String worker,
      List<Step> steps,
      List<EvaluationResult> validations,
      @Nullable String divergedLoss) {
    public Report {
      steps = List.copyOf(steps);
      validations = List.copyOf(validations);
    }

    public long items() {
      return steps.stream().mapToLong(Step::items).sum();
    }
  }

  /**
   * One iteration.
   *
   * @param accuracy of a recent batch; null for numbers
   */
  public record Step(int items, double loss, @Nullable Double accuracy) {}
}
