package io.trainyard.node.http.route;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.ScriptWork;
import io.trainyard.contract.run.TrainingWork;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.contract.search.Trial;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes runs as CSV: one line each, with the result and all hyperparameters. */
final class RunsCsv {

  private static final int MAX_NAMED_COLUMNS = 1_000;

  private RunsCsv() {}

  static String of(List<RunView> runs) {
    CsvColumns<RunView> columns = columns();
    List<ScriptView> scripts = runs.stream().map(RunView::script).filter(Objects::nonNull).toList();
    if (!scripts.isEmpty()) {
      addScripts(columns, scripts);
    }
    return runs.stream().map(columns::line).collect(Collectors.joining("", columns.header(), ""));
  }

  /** The prefixes keep users' names apart from other columns, and from becoming formulas. */
  private static void addScripts(CsvColumns<RunView> columns, List<ScriptView> scripts) {
    columns
        .add("command", RunView::script, script -> script.spec().commandLine())
        .add("commit", RunView::script, script -> script.spec().commit())
        .add("exitCode", RunView::script, ScriptView::exitCode)
        .add("step", RunView::script, script -> script.summary().step());
    addNamed(columns, scripts, ScriptWork.CONFIG, ScriptView::config);
    addNamed(columns, scripts, "latest.", script -> script.summary().latest());
  }

  private static void addNamed(
      CsvColumns<RunView> columns,
      List<ScriptView> scripts,
      String prefix,
      Function<ScriptView, Map<String, ?>> values) {
    scripts.stream()
        .flatMap(script -> values.apply(script).keySet().stream())
        .distinct()
        .limit(MAX_NAMED_COLUMNS)
        .forEach(name ->
            columns.add(prefix + name, RunView::script, script -> values.apply(script).get(name)));
  }

  private static CsvColumns<RunView> columns() {
    CsvColumns<RunView> columns =
        new CsvColumns<RunView>()
            .add("runId", RunView::runId)
            .add("name", RunView::name)
            .add("state", RunView::state)
            .add("model", run -> run.work().modelName())
            .add("dataset", run -> run.asTraining().map(TrainingWork::dataset).orElse(null))
            .add("datasetId", RunView::datasetId)
            .add("tags", RunView::tags)
            .add("notes", RunView::notes)
            .add("archived", RunView::archived)
            .add("searchId", RunView::trial, Trial::searchId)
            .add("trial", RunView::trial, Trial::number)
            .add("submittedAt", RunView::submittedAt)
            .add("startedAt", RunView::startedAt)
            .add("endedAt", RunView::endedAt);
    addResult(columns);
    for (HyperparameterDefinition<?> setting : HyperparameterCatalog.all()) {
      columns.add(setting.key(), run -> run.work().setting(setting.key()));
    }
    return columns.add("submittedBy", RunView::submittedBy).add("project", RunView::project);
  }

  private static void addResult(CsvColumns<RunView> columns) {
    columns
        .add("metric", run -> run.asTraining().map(work -> work.scoreMetric().word()).orElse(null))
        .add("validationScore", RunsCsv::validationScore, Score::value)
        .add("testScore", RunView::testScore, Score::value)
        .add("estimate", RunsCsv::estimate, Estimate::value)
        .add("low", RunsCsv::estimate, Estimate::low)
        .add("high", RunsCsv::estimate, Estimate::high)
        .add("baseline", RunsCsv::estimate, Estimate::baseline)
        .add("modelId", RunView::result, RunResult::modelId)
        .add("trainedEpochs", RunView::result, RunResult::epochs);
  }

  private static @Nullable Score validationScore(RunView run) {
    return run.result() == null ? null : run.result().validationScore();
  }

  private static @Nullable Estimate estimate(RunView run) {
    return run.result() == null ? null : run.result().estimate();
  }
}
