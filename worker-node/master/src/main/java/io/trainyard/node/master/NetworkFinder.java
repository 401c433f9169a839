package io.trainyard.node.master;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.network.RunNetwork;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.engine.model.ModelFile;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.probe.LayerRows;
import io.trainyard.node.cache.StoredFiles;
import io.trainyard.node.choice.TrainingData;
import io.trainyard.node.lookup.NotFound;
import io.trainyard.node.run.Run;
import io.trainyard.node.service.Datasets;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Describes the network of a run, and how it has learned. Blocking; safe for use by any thread. */
public record NetworkFinder(Datasets datasets, StoredFiles models) {
  private static final Logger LOG = LoggerFactory.getLogger(NetworkFinder.class);

  /**
   * @param reports the run's points with statistics or findings, oldest first
   */
  RunNetwork find(Run run, List<Metric.Iteration> reports) throws IOException {
    Optional<LayerRows> rows =
        layout(run).map(layout -> layout.rows(run.training().hyperparameters()));
    return new RunNetwork(
        run.id(),
        rows.map(known -> known.network().input().dimensions()).orElse(List.of()),
        rows.map(LayerRows::views).orElse(List.of()),
        reports.stream().map(Metric.Iteration::network).filter(Objects::nonNull).toList(),
        findings(run, reports));
  }

  private static List<Finding> findings(Run run, List<Metric.Iteration> reports) {
    RunResult result = run.shownResult();
    if (result != null) {
      return result.findings().stream().filter(Finding::concernsLearning).toList();
    }
    return reports.stream()
        .map(Metric.Iteration::findings)
        .filter(Objects::nonNull)
        .reduce(List.of(), (earlier, later) -> later)
        .stream()
        .map(finding -> run.state().isTerminal() ? finding.withoutSteering() : finding)
        .toList();
  }

  /** Asks the dataset first, because a model file can be large. */
  private Optional<NetworkLayout> layout(Run run) throws IOException {
    String dataset = Objects.requireNonNullElse(run.datasetId(), run.training().dataset());
    Optional<TrainingData> data =
        NotFound.asEmpty(
            ErrorCode.DATASET_NOT_FOUND,
            () -> new DatasetFinder(datasets).requireOrExpect(dataset));
    if (data.isPresent()) {
      return layout(run, data.get());
    }
    return run.hasModel()
        ? models.withCopy(
            run.modelId().orElseThrow(), file -> ModelFile.readProvenance(file).layout())
        : Optional.empty();
  }

  /** A run that has waited for its dataset may not fit it; its own error then says why. */
  private static Optional<NetworkLayout> layout(Run run, TrainingData data) {
    try {

      return Optional.of(data.layout(run.training().model(), run.training().hyperparameters()));
    } catch (TrainyardException e) {
      LOG.atDebug().addKeyValue("runId", run.id()).setCause(e).log("The settings give no network");
      return Optional.empty();
    }
  }
}
