package io.trainyard.node.recovery;

import io.trainyard.contract.cluster.Leftovers;
import io.trainyard.contract.cluster.RecoveryReport;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.Origin;
import io.trainyard.node.cache.StoredFiles;
import io.trainyard.node.dataset.DatasetsService;
import io.trainyard.node.dataset.ImportableDataset;
import io.trainyard.node.dataset.stored.DatasetCatalog;
import io.trainyard.node.dataset.stored.DatasetDetails;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.run.Run;
import io.trainyard.store.Stores;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.blob.CorruptBlobException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.commons.io.function.IORunnable;

/** Registers models and datasets from their blobs, and notes what is lost. For one use. */
final class FileRecovery {
  private final Stores stores;
  private final Journal journal;
  private final DatasetsService datasets;
  private final DatasetCatalog catalog;
  private final List<String> runs = new ArrayList<>();
  private final List<String> names = new ArrayList<>();
  private final List<String> lost = new ArrayList<>();

  FileRecovery(Stores stores, Journal journal, DatasetsService datasets) {
    this.stores = stores;
    this.journal = journal;
    this.datasets = datasets;
    this.catalog = new DatasetCatalog(stores.datasets(), stores.blobs());
  }

  RecoveryReport run(List<BlobRecord> unnamed, Instant now, Supplier<Leftovers> rest) {
    verifyListed();
    for (BlobRecord blob : manifestsByVersion(unnamed)) {
      attempt("Dataset " + nameOf(blob), () -> addDataset(blob));
    }
    for (BlobRecord blob : unnamed) {
      if (blob.kind() == BlobKind.MODEL) {
        attempt("The " + blob.describe(), () -> addModel(blob, now));
      }
    }
    return new RecoveryReport(runs, names, lost, rest.get());
  }

  private void verifyListed() {
    for (Run run : journal.registry().newestFirst().toList()) {
      attempt(
          "The model of run " + run.id(), () -> run.modelId().ifPresent(stores.blobs()::verify));
    }
    for (DatasetView view : catalog.list()) {
      attempt(
          "Dataset " + view.versionName(),
          () -> catalog.blobsOf(view.id()).forEach(stores.blobs()::verify));
    }
  }

  /** Sorts by version, because each version takes the name of the one before it. */
  private List<BlobRecord> manifestsByVersion(List<BlobRecord> blobs) {
    Map<BlobRecord, Integer> versions = new LinkedHashMap<>();
    for (BlobRecord blob : blobs) {
      catalog
          .manifestIn(blob)
          .ifPresent(found ->
              versions.put(blob, found.version() == null ? 1 : found.version().info().number()));
    }
    return versions.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .toList();
  }

  private static String nameOf(BlobRecord manifest) {
    return manifest.attributes().getOrDefault("name", "recovered-%.8s".formatted(manifest.id()));
  }

  private void addDataset(BlobRecord manifest) throws IOException {
    DatasetDetails details = new DatasetDetails("recovery", List.of(), List.of(), null);
    datasets.importDataset(
        ImportableDataset.verify(
            manifest.id(), nameOf(manifest), details, read(manifest.id()), this::read));
    DatasetView added = catalog.find(manifest.id());
    names.add(added.versionNumber() == 1 ? added.name() : added.versionName());
  }

  private byte[] read(String id) {
    return Checksums.toArray(stores.blobs().readRaw(id).orElseThrow(() -> missing(id)));
  }

  private void addModel(BlobRecord blob, Instant now) throws IOException {
    StoredFiles files = stores.blobs()::copyTo;
    RecoveredModel model =
        files
            .withCopy(blob.id(), file -> RecoveredModel.read(blob, file))
            .orElseThrow(() -> missing(blob.id()));
    String runId = model.freeRunId(journal.registry());
    // The blob names its run, so that deleting the run frees the space.
    stores.blobs().annotate(blob.id(), BlobRecord.RUN, runId);
    Journal.AppliedEvent applied =
        journal.appendAndWait(
            model.event(new Origin(stores.log().id(), runId, now)),
            e ->
                new TrainyardException(
                    ErrorCode.KAFKA_UNAVAILABLE,
                    "The journal did not answer in time. Recover again.",
                    e));
    if (applied.decision().counted()) {
      runs.add(runId);
    }
  }

  private static CorruptBlobException missing(String id) {
    return new CorruptBlobException(id, "it is not there");
  }

  /** Notes a damaged file as lost, so that the others are still recovered. Rethrows outages. */
  private void attempt(String what, IORunnable step) {
    try {
      step.run();
    } catch (IOException e) {
      lost.add(what + ": " + e);
    } catch (TrainyardException e) {
      if (!(e instanceof CorruptBlobException)
          && List.of(
                  ErrorCode.CASSANDRA_UNAVAILABLE,
                  ErrorCode.KAFKA_UNAVAILABLE,
                  ErrorCode.INSUFFICIENT_STORAGE)
              .contains(e.code())) {
        throw e;
      }
      lost.add(what + ": " + e.getMessage());
    }
  }
}
