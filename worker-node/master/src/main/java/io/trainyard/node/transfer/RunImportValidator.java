package io.trainyard.node.transfer;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.journal.JournalEvent.Imported;
import io.trainyard.contract.model.ModelLabel;
import io.trainyard.contract.model.Threshold;
import io.trainyard.contract.run.AnnotateRequest;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.EndedRun;
import io.trainyard.contract.run.Lineage;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.contract.transfer.ExportIndex;
import io.trainyard.engine.checkpoint.CheckpointFile;
import io.trainyard.engine.model.ModelFile;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.run.JournalEntry;
import io.trainyard.node.run.JournalReducer;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.system.file.PatientFiles;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks that a run of an export is one that could have ended in this cluster. Stores nothing. */
final class RunImportValidator {
  /** Other ids could hide a label, as models are found by run id first. */
  private static final Pattern RUN_ID = Pattern.compile("[0-9a-f]{16}");

  private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");
  private static final int MAX_LIST_SIZE = 1_000;
  private static final int MAX_REASON_LENGTH = 10_000;

  private final ExportReader export;
  private final Path scratch;
  private int unpacked;

  /**
   * @param scratch folder in which one model at a time is unpacked
   */
  RunImportValidator(ExportReader export, Path scratch) {
    this.export = export;
    this.scratch = scratch;
  }

  EndedRun validate(String id) throws IOException {
    require(RUN_ID.matcher(id).matches(), "has a run whose name is not a valid id");
    EndedRun run = export.readJson(ExportIndex.run(id), EndedRun.class);
    require(run.view().runId().equals(id), "has a run with the id of another one");
    try {
      checkView(run);
    } catch (InvalidExportException e) {
      throw e;
    } catch (TrainyardException e) {
      throw new InvalidExportException("has an invalid run " + id + ": " + e.problem().detail(), e);
    }
    checkEvent(run);
    String blob = run.blobId();
    if (blob != null) {
      checkBlob(run.view(), blob);
    }
    ScriptView script = run.view().script();
    if (script != null) {
      checkScript(script);
    }
    return run;
  }

  private void checkScript(ScriptView script) throws IOException {
    require(
        areNames(script.config().keySet(), ScriptLimits.MAX_SETTINGS)
            && script.config().values().stream()
                .allMatch(
                    value -> value != null && value.length() <= ScriptLimits.MAX_SETTING_LENGTH)
            && areNames(script.summary().latest().keySet(), ScriptLimits.MAX_NAMES)
            && !script.summary().latest().containsValue(null)
            && areNames(
                script.files().stream().map(ScriptFile::name).toList(), ScriptLimits.MAX_FILES),
        "has a script with invalid or too many settings, metrics or files");
    for (ScriptFile file : script.files()) {
      require(
          file.bytes() == export.blobSize(file.id()) && file.bytes() <= ScriptLimits.MAX_FILE_BYTES,
          "has a script's file of a wrong size");
      export.copyBlob(file.id(), OutputStream.nullOutputStream());
    }
  }

  private static boolean areNames(Collection<String> names, int most) {
    return names.size() <= most
        && names.stream().distinct().filter(ScriptLimits::isName).count() == names.size();
  }

  /** Checks that the journal would accept the event and that it would count. */
  private static void checkEvent(EndedRun run) {
    RunView view = run.view();
    Imported event = new Imported(view.runId(), view.parent(), run);
    require(
        Json.bytes(event).length <= Journal.MAX_EVENT_BYTES,
        "has a run that is too large for the journal");
    JournalEntry first = new JournalEntry(0, view.submittedAt(), event);
    require(
        JournalReducer.apply(RunRegistry.EMPTY, first).decision().counted(),
        "has a run that ended in an unknown way");
    require(
        (view.result() != null) == (view.state() == RunState.SUCCEEDED && view.script() == null),
        "has a run whose result does not match its state");
  }

  /** Applies the limits for annotations and lists of this cluster. */
  private static void checkView(EndedRun run) {
    RunView view = run.view();
    var _ =
        new AnnotateRequest(
            view.name(), view.tags(), view.notes(), view.archived(), view.project());
    run.labels().forEach(ModelLabel::check);
    if (run.threshold() != null) {
      var _ = new Threshold(run.threshold());
      require(
          view.result() != null && view.result().confusion().size() == 2,
          "has a threshold for a model that cannot have one");
    }
    require(run.labels().size() <= MAX_LIST_SIZE, "has a model with too many labels");
    require(view.state().isTerminal(), "has a run that has not ended");
    require(view.reason().length() <= MAX_REASON_LENGTH, "has a run whose reason is too long");
    require(view.attempts().size() <= MAX_LIST_SIZE, "has a run with too many attempts");
    require(view.steering().size() <= MAX_LIST_SIZE, "has a run with too many steering changes");
    require(view.script() == null || run.blobId() == null, "has a script with a model");
    requireHash(view.datasetId());
    requireHash(run.blobId());
    Checkpoint checkpoint = view.checkpoint();
    requireHash(checkpoint == null ? null : checkpoint.blobId());
    Lineage parent = view.parent();
    require(
        parent == null || RUN_ID.matcher(parent.runId()).matches(),
        "has a run with an invalid parent id");
    RunResult result = view.result();
    if (result != null) {
      requireHash(result.modelId());
      int classes = result.confusion().size();
      require(
          result.confusion().stream().map(List::size).allMatch(size -> size == classes),
          "has a confusion matrix that is not square");
      Estimate estimate = result.estimate();
      require(
          estimate == null
              || Stream.of(ScoreMetric.values())
                  .anyMatch(known -> known.word().equals(estimate.metric())),
          "has an estimate with an unknown metric");
    }
  }

  /** Checks that this program can read the model or checkpoint and that it belongs to the run. */
  private void checkBlob(RunView view, String blob) throws IOException {
    Path copy = unpackBlob(blob);
    try {
      ModelProvenance provenance =
          blobKind(view) == BlobKind.MODEL ? ModelFile.check(copy) : readCheckpoint(copy);
      RunResult result = view.result();
      boolean fits =
          provenance.model() == view.training().model()
              && (result == null || result.parameters() == provenance.layout().parameterCount());
      require(fits, "has a run with the model of another one");
    } catch (InvalidExportException e) {
      throw e;
    } catch (TrainyardException e) {
      throw new InvalidExportException(
          "has a run " + view.runId() + " with an invalid model: " + e.problem().detail(), e);
    } finally {
      PatientFiles.delete(copy);
    }
  }

  private static ModelProvenance readCheckpoint(Path file) throws IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      return CheckpointFile.check(in, Files.size(file));
    }
  }

  static BlobKind blobKind(RunView view) {
    return view.result() == null ? BlobKind.CHECKPOINT : BlobKind.MODEL;
  }

  /** Unpacks a blob beside the export; the caller deletes the copy. */
  Path unpackBlob(String blob) {
    require(export.blobSize(blob) <= Integer.MAX_VALUE, "has a model of more than 2 GB");
    // On Windows, the name of an earlier copy is taken until its memory is collected.
    unpacked++;
    Path copy = scratch.resolve("blob-" + unpacked);
    try (var out = Files.newOutputStream(copy)) {
      export.copyBlob(blob, out);
    } catch (IOException e) {
      // Errors in the export itself are InvalidExportExceptions, so this one comes from the disk.
      throw new TrainyardException(
          ErrorCode.INSUFFICIENT_STORAGE,
          "A model cannot be unpacked on the disk of the master.",
          e);
    }
    return copy;
  }

  private static void requireHash(@Nullable String id) {
    require(id == null || HASH.matcher(id).matches(), "has an invalid blob id");
  }

  private static void require(boolean holds, String fault) {
    if (!holds) {
      throw new InvalidExportException(fault);
    }
  }
}
