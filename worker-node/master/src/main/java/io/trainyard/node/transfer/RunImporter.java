package io.trainyard.node.transfer;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.journal.JournalEvent.Imported;
import io.trainyard.contract.run.EndedRun;
import io.trainyard.contract.run.Lineage;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.transfer.ExportIndex;
import io.trainyard.contract.transfer.ImportAnswer;
import io.trainyard.contract.transfer.ImportAnswer.ImportedRun;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.search.RunIds;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.table.StoredMedia;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Imports the runs of one checked export: stores their data first, which nobody sees, and then
 * appends the event that makes them visible. Used by one thread.
 */
final class RunImporter {
  private static final int BATCH_SIZE = 500;

  /** A metric of a script can have thousands of points, and its pictures are as large. */
  private static final int SCRIPT_BATCH_SIZE = 20;

  private final Journal journal;
  private final ImportDestination destination;
  private final ExportReader export;
  private final RunImportValidator validator;
  private final Map<String, String> importedIds = new HashMap<>();

  RunImporter(
      Journal journal,
      ImportDestination destination,
      ExportReader export,
      RunImportValidator validator) {
    this.journal = journal;
    this.destination = destination;
    this.export = export;
    this.validator = validator;
  }

  ImportedRun importRun(EndedRun run) throws IOException {
    ImportId importId = chooseId(run, journal.registry());
    importedIds.put(run.view().runId(), importId.runId());
    if (importId.alreadyPresent()) {
      return answer(ImportAnswer.PRESENT, run, importId.runId(), journal.registry());
    }
    storeBlobAndHistory(run, importId.runId());
    Journal.AppliedEvent applied = append(new Imported(importId.runId(), parent(run.view()), run));
    if (applied.decision().counted()) {
      return answer(ImportAnswer.IMPORTED, run, importId.runId(), applied.registry());
    }
    if (!applied.registry().isIdTaken(importId.runId())) {
      throw new TrainyardException(
          ErrorCode.INTERNAL, "The journal rejected the run: " + applied.decision() + ".");
    }
    // Another import of the same file was first, so the run exists.
    return importRun(run);
  }

  private record ImportId(String runId, boolean alreadyPresent) {}

  /**
   * Keeps the id of the run; if another run has or had it here, derives a new one. Two clusters can
   * have the same id for two runs, as it is the hash of an Idempotency-Key that may be used in
   * both.
   */
  private static ImportId chooseId(EndedRun run, RunRegistry registry) {
    RunView view = run.view();
    String id = view.runId();
    for (int i = 1; registry.isIdTaken(id); i++) {
      Optional<Run> existing = registry.find(id);
      if (existing.isPresent() && isSame(existing.get(), run)) {
        return new ImportId(id, true);
      }
      id = RunIds.ofKey(view.runId() + "/" + view.submittedAt() + "/" + i);
    }
    return new ImportId(id, false);
  }

  private static boolean isSame(Run existing, EndedRun run) {
    return existing.submission().submittedAt().equals(run.view().submittedAt())
        && existing.submission().requestHash().equals(run.requestHash());
  }

  private @Nullable Lineage parent(RunView view) {
    Lineage parent = view.parent();
    return parent == null
        ? null
        : new Lineage(importedIds.getOrDefault(parent.runId(), parent.runId()), parent.kind());
  }

  private void storeBlobAndHistory(EndedRun run, String id) throws IOException {
    String exported = run.view().runId();
    String blob = run.blobId();
    try {
      if (blob != null) {
        storeBlob(RunImportValidator.blobKind(run.view()), blob, id);
      }
      ScriptView script = run.view().script();
      for (ScriptFile file : script == null ? List.<ScriptFile>of() : script.files()) {
        storeBlob(BlobKind.MANIFEST, file.id(), id);
      }
      appendInBatches(
          ExportIndex.metrics(exported),
          Metric.class,
          p -> p.ofRun(id),
          destination::appendMetrics);
      appendInBatches(
          ExportIndex.logs(exported), LogLine.class, l -> l.ofRun(id), destination::appendLogs);
      if (export.has(ExportIndex.media(exported))) {
        appendInBatches(
            ExportIndex.media(exported),
            StoredMedia.class,
            StoredMedia::shortened,
            media -> destination.media().append(id, media));
      }
    } catch (IOException | RuntimeException e) {
      removeHistory(id, e);
      throw e;
    }
  }

  private void removeHistory(String id, Exception why) {
    if (journal.registry().isIdTaken(id)) {
      return; // Another master has imported the run meanwhile: keep its data.
    }
    try {
      destination.removeHistory(id);
    } catch (TrainyardException e) {
      // The data is invisible, and another import of the file writes the same.
      why.addSuppressed(e);
    }
  }

  private void storeBlob(BlobKind kind, String blob, String id) throws IOException {
    Path copy = validator.unpackBlob(blob);
    // Windows deletes a mapped file in no other way.
    try (FileChannel channel =
        FileChannel.open(copy, StandardOpenOption.READ, StandardOpenOption.DELETE_ON_CLOSE)) {
      // Maps the file instead of reading it: a model may be larger than the memory of a master.
      ByteBuffer bytes = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size());
      destination.put(kind, bytes, id);
    }
  }

  private <T> void appendInBatches(
      String entry, Class<T> type, UnaryOperator<T> withNewId, Consumer<List<T>> sink)
      throws IOException {
    List<T> batch = new ArrayList<>(BATCH_SIZE);
    Importer.forEachValue(
        export,
        entry,
        type,
        value -> {
          batch.add(withNewId.apply(value));
          if (batch.size() >= (Importer.isOfScript(value) ? SCRIPT_BATCH_SIZE : BATCH_SIZE)) {
            sink.accept(List.copyOf(batch));
            batch.clear();
          }
        });
    if (!batch.isEmpty()) {
      sink.accept(List.copyOf(batch));
    }
  }

  private Journal.AppliedEvent append(Imported event) {
    return journal.appendAndWait(
        event,
        e ->
            new TrainyardException(
                ErrorCode.OUTCOME_UNKNOWN,
                "The journal did not acknowledge in time, so it is unknown which runs were imported. Import"
                    + " the same file again.",
                e));
  }

  private static ImportedRun answer(String status, EndedRun run, String id, RunRegistry registry) {
    List<String> kept =
        status.equals(ImportAnswer.PRESENT) || run.blobId() == null
            ? List.of()
            : run.labels().stream()
                .filter(label -> !registry.labelsOf(id).contains(label))
                .toList();
    return new ImportedRun(status, id, run.view().runId(), run.view().name(), kept);
  }
}
