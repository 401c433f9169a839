package io.trainyard.engine.train.folds;

import io.trainyard.contract.network.LayerStatistics;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.train.parallel.BatchMetrics;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Averages the reports of all folds for a segment, so that they look like one training. */
record FoldMeans(FoldTrainer trainer, FoldJob.Segment segment, List<FoldResult.Report> reports) {
  /** Merges the batches that the folds trained on at a position into one. */
  BatchMetrics batchAt(long position) {
    List<FoldResult.Step> steps = stepsAt(position);
    int items = steps.stream().mapToInt(FoldResult.Step::items).sum();
    double loss = steps.stream().mapToDouble(step -> step.loss() * step.items()).sum();
    return new BatchMetrics(items, loss / items, meanAccuracy(steps));
  }

  /** Returns the statistics of the one fold that is measured, if it has any at a position. */
  Optional<List<LayerStatistics>> layersAt(long position) {
    return stepsAt(position).stream().flatMap(step -> Stream.ofNullable(step.layers())).findFirst();
  }

  private static @Nullable Score meanAccuracy(List<FoldResult.Step> steps) {
    OptionalDouble mean =
        steps.stream()
            .flatMap(step -> Stream.ofNullable(step.accuracy()))
            .mapToDouble(Double::doubleValue)
            .average();
    return mean.isPresent() ? ScoreMetric.ACCURACY.of(mean.getAsDouble()) : null;
  }

  private List<FoldResult.Step> stepsAt(long position) {
    List<FoldResult.Step> steps = new ArrayList<>();
    FoldPlan plan = trainer.plan();
    for (Fold fold : trainer.folds()) {
      long first = plan.iterationsOf(fold, segment.from());
      int from = (int) (plan.iterationsOf(fold, position) - first);
      int to = (int) (plan.iterationsOf(fold, position + 1) - first);
      steps.addAll(reports.get(fold.number()).steps().subList(from, to));
    }
    return steps;
  }

  /** Returns the mean validation of all folds after an epoch, counted from 0 within the segment. */
  EvaluationResult validation(int epoch) {
    List<EvaluationResult> all =
        reports.stream().map(each -> each.validations().get(epoch)).toList();
    EvaluationResult first = all.get(0);
    return new EvaluationResult(
        all.stream().mapToLong(EvaluationResult::items).sum(),
        first.score().metric().of(mean(all, each -> each.score().value())),
        mean(all, EvaluationResult::loss),
        List.of(),
        null,
        first.margin() == null ? null : mean(all, each -> Objects.requireNonNull(each.margin())));
  }

  private static double mean(
      List<EvaluationResult> all, ToDoubleFunction<EvaluationResult> metric) {
    return all.stream().mapToDouble(each -> metric.applyAsDouble(each) * each.items()).sum()
        / all.stream().mapToLong(EvaluationResult::items).sum();
  }
}
