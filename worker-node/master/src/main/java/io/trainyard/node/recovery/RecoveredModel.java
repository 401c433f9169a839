package io.trainyard.node.recovery;

import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.journal.JournalEvent.Imported;
import io.trainyard.contract.run.EndedRun;
import io.trainyard.contract.run.Origin;
import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TrainingWork;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.NumberErrors;
import io.trainyard.engine.model.ModelFile;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.search.RunIds;
import io.trainyard.store.blob.BlobRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Describes a run by what its model file says. */
record RecoveredModel(
    BlobRecord blob, ModelProvenance provenance, Optional<Assessment> assessment) {
  private static final String NOTE =
      "Recovered from its model file. The test score repeats the verdict; 0 stands for losses, times and scores that the file does not state.";

  static RecoveredModel read(BlobRecord blob, Path file) throws IOException {
    return new RecoveredModel(
        blob, ModelFile.check(file), ModelFile.readAssessment(file, Assessment.class));
  }

  /** Returns the old id if it is known and free, because the run history is stored under it. */
  String freeRunId(RunRegistry registry) {
    String id = blob.attributes().getOrDefault(BlobRecord.RUN, RunIds.ofKey(blob.id()));
    while (registry.isIdTaken(id)) {
      id = RunIds.ofKey(id + blob.id());
    }
    return id;
  }

  /** Describes the run as an import, which is the event for a run that has already ended. */
  Imported event(Origin origin) {
    return new Imported(
        origin.runId(),
        null,
        new EndedRun(view(origin.runId()), origin, blob.id(), List.of(), blob.id(), null));
  }

  private RunView view(String runId) {
    Instant at = blob.storedAt();
    LabelKind label = LabelKind.of(provenance.preparation());
    return new RunView(
        runId,
        /* name= */ null,
        RunState.SUCCEEDED,
        at,
        "was recovered from its model file",
        List.of("recovered"),
        NOTE,
        /* archived= */ false,
        /* priority= */ 0,
        /* parent= */ null,
        /* attempt= */ 0,
        /* losses= */ 0,
        /* worker= */ null,
        at,
        at,
        at,
        /* error= */ null,
        List.of(),
        /* origin= */ null,
        /* trial= */ null,
        /* codedReason= */ null,
        /* submittedBy= */ null,
        /* project= */ null,
        Map.of(),
        new TrainingWork(
            provenance.model(),
            provenance.datasetId(),
            provenance.datasetId(),
            provenance.hyperparameters(),
            /* checkpoint= */ null,
            List.of(),
            /* progress= */ null,
            result(label),
            /* workers= */ null,
            /* workerLimit= */ null,
            /* choice= */ null,
            LabelKind.unlessClasses(label)));
  }

  private RunResult result(LabelKind label) {
    Optional<Estimate> estimate = assessment.map(Assessment::estimate);
    boolean number = !label.hasClasses();
    return new RunResult(
        blob.id(),
        blob.rawBytes(),
        provenance.layout().parameterCount(),
        provenance.epochs(),
        provenance.iterations(),
        /* trainLoss= */ 0,
        /* validationAccuracy= */ null,
        number ? 0 : estimate.map(Estimate::value).orElse(0.0),
        /* testLoss= */ 0,
        assessment.flatMap(Assessment::confusionMatrix).orElse(List.of()),
        /* imagesPerSecond= */ 0,
        new PhaseTimes(0, 0, 0, 0, 0),
        /* workers= */ null,
        /* bestEpoch= */ null,
        /* validationError= */ null,
        number ? errors(estimate) : null,
        estimate.orElse(null),
        assessment.map(Assessment::findings).orElse(List.of()),
        null,
        List.of());
  }

  private static NumberErrors errors(Optional<Estimate> estimate) {
    return estimate
        .map(of ->
            new NumberErrors(
                of.items(),
                of.value(),
                Objects.requireNonNullElse(of.rmse(), 0.0),
                of.r2(),
                of.baseline(),
                List.of()))
        .orElse(new NumberErrors(0, 0, 0, null, 0, List.of()));
  }
}
