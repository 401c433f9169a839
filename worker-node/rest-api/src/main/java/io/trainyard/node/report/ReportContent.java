package io.trainyard.node.report;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.model.ModelView;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.telemetry.Metric;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What the report of a run that has succeeded shows.
 *
 * @param dataset null if it has been removed
 * @param model null if it has been removed
 * @param notes about the dataset
 */
record ReportContent(
    RunView run,
    @Nullable DatasetView dataset,
    @Nullable ModelView model,
    Assessment assessment,
    List<Metric.Epoch> epochs,
    List<String> notes) {

  RunResult result() {
    return Objects.requireNonNull(run.result());
  }

  String datasetName() {
    return dataset == null ? run.training().dataset() : dataset.name();
  }

  boolean isForecast() {
    Estimate estimate = assessment.estimate();
    return estimate != null && estimate.span() != null;
  }

  int folds() {
    return run.training().hyperparameters().folds();
  }

  boolean hasFolds() {
    return folds() > 1;
  }

  /** Returns the threshold that a user has stored, or null. */
  @Nullable Double threshold() {
    return model == null ? null : model.threshold();
  }

  String numberName() {
    return dataset == null || dataset.labels().isEmpty() ? "value" : dataset.labels().get(0);
  }

  LabelKind kind() {
    return LabelType.kindOf(run.scoreMetric());
  }

  LabelWords label() {
    return LabelWords.of(kind());
  }
}
