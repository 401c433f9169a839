package io.trainyard.node.report;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.ModelView;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ItemPage;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.node.dataset.stored.LeftOutIds;
import io.trainyard.node.lookup.NotFound;
import io.trainyard.node.lookup.RunErrors;
import io.trainyard.node.service.Assessments;
import io.trainyard.node.service.Datasets;
import io.trainyard.node.service.Models;
import io.trainyard.node.service.Runs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the reports of runs. Blocking; thread-safe; failures are TrainyardExceptions.
 *
 * @param version the version of the program
 */
public record Reports(
    Runs runs, Datasets datasets, Models models, Assessments assessments, String version) {

  /** Returns the report's HTML, without what was removed with the model or the dataset. */
  public String of(String reference, boolean withIds) throws IOException {
    RunView run = runs.find(runs.idOf(reference));
    if (run.script() != null) {
      throw RunErrors.withoutModel(run.runId());
    }
    RunResult result = run.result();
    if (result == null) {
      throw new TrainyardException(
          ErrorCode.MODEL_NOT_FOUND,
          "Run %s is %s; only a run that has succeeded has a report."
              .formatted(run.runId(), run.state()));
    }
    String id = run.datasetId();
    DatasetView dataset =
        id == null
            ? null
            : NotFound.asEmpty(ErrorCode.DATASET_NOT_FOUND, () -> datasets.find(id)).orElse(null);
    ModelView model =
        NotFound.asEmpty(ErrorCode.MODEL_NOT_FOUND, () -> models.find(run.runId())).orElse(null);
    Assessment assessment =
        model == null
            ? Assessment.of(result, dataset == null ? List.of() : dataset.labels())
            : assessments.assessment(run.runId(), Assessment.DEFAULT_ITEMS, 0).current();
    List<String> omitted =
        withIds || dataset == null
            ? List.of()
            : LeftOutIds.columnsOf(datasets.manifest(dataset.id()));
    Assessment shown =
        assessment.withItems(
            without(omitted, assessment.mistakes()),
            without(omitted, assessment.doubtfulLabels()),
            assessment.columns());
    return ReportPage.of(
        new ReportContent(
            run,
            dataset,
            model,
            omitted.isEmpty() ? assessment : shown.withVerdict(),
            epochs(run),
            notes(dataset, withIds, omitted)),
        runs.network(run.runId()).layers(),
        version);
  }

  private static List<String> notes(
      @Nullable DatasetView dataset, boolean withIds, List<String> omitted) {
    List<String> stored = dataset == null ? List.of() : dataset.warnings();
    List<String> notes = new ArrayList<>(withIds ? stored : LeftOutIds.maskedIn(stored));
    if (!omitted.isEmpty()) {
      notes.add(
          "This report lacks the columns that no model uses: %s. trainyard report --with-ids shows them."
              .formatted(Words.some(omitted, 10)));
    }
    return notes;
  }

  private static ItemPage without(List<String> columns, ItemPage page) {
    return new ItemPage(
        page.total(), page.items().stream().map(item -> item.withoutCells(columns)).toList());
  }

  private List<Metric.Epoch> epochs(RunView run) {
    List<Metric.Epoch> epochs = new ArrayList<>();
    runs.metrics(run.runId(), Runs.MIN_SAMPLED_POINTS)
        .forEach(metric -> {
          if (metric instanceof Metric.Epoch epoch) {
            epochs.add(epoch);
          }
        });
    return epochs;
  }
}
