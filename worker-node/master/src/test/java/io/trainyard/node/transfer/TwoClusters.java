package io.trainyard.node.transfer;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.journal.JournalEvent.AttemptOpened;
import io.trainyard.contract.journal.JournalEvent.CheckpointSaved;
import io.trainyard.contract.journal.JournalEvent.Claimed;
import io.trainyard.contract.journal.JournalEvent.Failed;
import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.Lineage;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.transfer.ImportAnswer;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.node.master.InMemoryJournal;
import io.trainyard.node.master.predict.SmallModel;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.service.ExportRequest;
import io.trainyard.node.testing.SampleRecords;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Two clusters: one has runs and a dataset and exports them, the other imports them. */
final class TwoClusters {
  static final String RUN = "00112233445566aa";
  static final String CHILD = "00112233445566bb";
  private static final Instant NOON = Instant.parse("2026-12-01T12:00:00Z");

  final InMemoryJournal there = new InMemoryJournal();
  final InMemoryStore storeThere = new InMemoryStore();
  final InMemoryJournal here = new InMemoryJournal();
  final InMemoryStore storeHere = new InMemoryStore();
  final DatasetView dataset = storeThere.storeDataset("animals");
  Hyperparameters settings = Hyperparameters.defaultsOf(ModelType.MLP);
  UnaryOperator<RunResult> outcome = UnaryOperator.identity();
  private final Owner owner = there.scenario.worker("worker-7");

  private final Exporter exporter =
      new Exporter(
          there::registry,
          storeThere,
          new Exporter.Cluster("there", "1.2.3"),
          Clock.fixed(NOON, ZoneOffset.UTC));
  private final Importer importer = new Importer(here, storeHere);

  /** Adds a run with a model, two metrics and a log line. */
  void addSucceededRun(String run, @Nullable Lineage parent) throws IOException {
    byte[] model = SmallModel.regular();
    start(run, parent)
        .then(
            new Succeeded(
                run, 1, owner, outcome.apply(result(storeThere.put(model), model.length))));
    for (long i = 1; i <= 2; i++) {
      storeThere.pendingMetrics.add(
          SampleRecords.iteration(run, 1, i, "worker-7", 1, 1, 5 * i, 10, 0.5 / i, 900, NOON));
    }
    storeThere.lines.add(new LogLine("worker-7", run, 1, 1, "INFO", "x", "hello", NOON));
  }

  /** Adds a failed run with a checkpoint. */
  void addFailedRun(String run) throws IOException {
    byte[] state = SmallModel.checkpoint(run);
    Checkpoint saved = new Checkpoint(storeThere.put(state), state.length, 1, 10, 0.9, null, null);
    start(run, null)
        .then(new CheckpointSaved(run, 1, owner, saved))
        .then(new Failed(run, 1, owner, RunError.of("DIVERGED", "the loss is NaN"), 12));
  }

  private RunScenario start(String run, @Nullable Lineage parent) {
    TrainingSpec spec = TrainingSpec.of(ModelType.MLP, "animals", settings, null, List.of());
    return there
        .scenario
        .then(new Submitted(run, spec, "hash of " + run, parent, null, null, null, null))
        .then(new AttemptOpened(run, 1, "worker-7", dataset.id(), null))
        .then(new Claimed(run, 1, owner))
        .then(new Started(run, 1, owner, 0, RunScenario.START, RunScenario.START));
  }

  private static RunResult result(String modelId, long bytes) {
    long parameters =
        NetworkLayout.of(
                ModelType.MLP, ItemShape.of(4, 4), 3, Hyperparameters.defaultsOf(ModelType.MLP))
            .parameterCount();
    return SampleRecords.runResult(
        modelId,
        bytes,
        parameters,
        1,
        10,
        0.1,
        0.9,
        0.9,
        0.2,
        List.of(List.of(1, 0, 0), List.of(0, 0, 0), List.of(0, 0, 1)),
        1000,
        new PhaseTimes(0, 1, 0, 0, 0));
  }

  void export(ExportRequest what, OutputStream out) throws IOException {
    exporter.write(what, out);
  }

  /** Exports runs with their datasets. */
  Path export(Path file, String... runs) throws IOException {
    try (OutputStream out = Files.newOutputStream(file)) {
      export(new ExportRequest(List.of(runs), List.of(), List.of(), true, false), out);
    }
    return file;
  }

  ImportAnswer importFile(Path file) throws IOException {
    return importer.importFile(file);
  }
}
