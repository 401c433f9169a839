package io.trainyard.node.recovery;

import io.trainyard.contract.cluster.Leftovers;
import io.trainyard.contract.cluster.RecoveryReport;
import io.trainyard.node.dataset.DatasetsService;
import io.trainyard.node.dataset.stored.DatasetCatalog;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.run.Run;
import io.trainyard.node.service.Recovery;
import io.trainyard.node.weights.WeightsBlobs;
import io.trainyard.store.Stores;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.BlobRetention;
import io.trainyard.store.blob.LeftoverBlobs;
import io.trainyard.store.table.DatasetTable;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Finds stored data that nothing references, and recovers or deletes it. Thread-safe. */
public final class RecoveryService implements Recovery {
  /** A blob may wait this long for the event or the manifest that references it. */
  private static final Duration UNTIL_NAMED = Duration.ofHours(1);

  private final Stores stores;
  private final Journal journal;
  private final DatasetsService datasets;
  private final DatasetCatalog catalog;
  private final LeftoverBlobs blobs;
  private final Supplier<Set<String>> blobsOfRuns;
  private final InstantSource clock;
  private final Instant startedAt;

  /** Records get lost only while the master is down, so one search without a result is enough. */
  private volatile boolean allListed;

  /**
   * @param blobsOfRuns waits for the end of the journal, or throws
   */
  public RecoveryService(
      Stores stores,
      Journal journal,
      DatasetsService datasets,
      BlobRetention retention,
      Supplier<Set<String>> blobsOfRuns,
      InstantSource clock) {
    this.stores = stores;
    this.journal = journal;
    this.datasets = datasets;
    this.catalog = new DatasetCatalog(stores.datasets(), stores.blobs());
    this.blobs = new LeftoverBlobs(stores.blobs(), retention);
    this.blobsOfRuns = blobsOfRuns;
    this.clock = clock;
    this.startedAt = clock.instant();
  }

  @Override
  public synchronized Leftovers leftovers() {
    List<BlobRecord> found = unnamed(this::isSettled);
    return count(found, manifestsAmong(found), blobs.fragments(settled()), histories(settled()));
  }

  @Override
  public Leftovers unlisted() {
    List<BlobRecord> found =
        allListed
            ? List.of()
            : unnamed(this::isSettled).stream().filter(this::hasLostItsRecord).toList();
    allListed = found.isEmpty();
    return count(found, manifestsAmong(found), List.of(), List.of());
  }

  /** A known run leaves a model if it is cancelled or loses its worker while that is stored. */
  private boolean hasLostItsRecord(BlobRecord blob) {
    return blob.kind() == BlobKind.MODEL
        ? journal.registry().find(runOf(blob)).isEmpty()
        : catalog.manifestIn(blob).isPresent();
  }

  @Override
  public synchronized RecoveryReport recover() {
    return new FileRecovery(stores, journal, datasets)
        .run(unnamed(this::isSettled), clock.instant(), this::leftovers);
  }

  @Override
  public synchronized Leftovers prune() {
    Instant until = clock.instant().minus(UNTIL_NAMED);
    List<BlobRecord> found = unnamed(blob -> !blob.storedAt().isAfter(until));
    Set<String> manifests = manifestsAmong(found);
    List<BlobRecord> deleted = new ArrayList<>();
    datasets.whileNotStoring(() -> deleted.addAll(delete(found)));
    Set<String> named = referenced();
    List<String> fragments =
        blobs.fragments(until).stream().filter(id -> !named.contains(id)).toList();
    fragments.forEach(id -> blobs.deleteFragment(id, until));
    List<String> histories = histories(until);
    histories.forEach(stores.history()::remove);
    return count(deleted, manifests, fragments, histories);
  }

  /** Deletes chunks last, because those of a manifest that could not be deleted must stay. */
  private List<BlobRecord> delete(List<BlobRecord> found) {
    // Throws if the manifest of a listed dataset is lost: any chunk could be one of its own.
    Set<String> kept = new HashSet<>(catalog.referencedBlobs());
    List<BlobRecord> deleted =
        new ArrayList<>(
            blobs.delete(found.stream().filter(blob -> blob.kind() != BlobKind.CHUNK).toList()));
    kept.addAll(catalog.chunksOfLostDatasets());
    deleted.addAll(
        blobs.delete(
            found.stream()
                .filter(blob -> blob.kind() == BlobKind.CHUNK && !kept.contains(blob.id()))
                .toList()));
    return deleted;
  }

  /** Returns a time before which no upload or import of this master is still storing anything. */
  private Instant settled() {
    return Collections.max(List.of(startedAt, clock.instant().minus(UNTIL_NAMED)));
  }

  /** A restored record has no attributes, and its time is that of its file, which says nothing. */
  private boolean isSettled(BlobRecord blob) {
    return !blob.storedAt().isAfter(settled())
        || (blob.kind() != BlobKind.CHUNK && blob.attributes().isEmpty());
  }

  private List<BlobRecord> unnamed(Predicate<BlobRecord> oldEnough) {
    return blobs.find(this::referenced).stream()
        .filter(oldEnough)
        .filter(blob -> journal.registry().find(runOf(blob)).map(Run::hasEnded).orElse(true))
        .toList();
  }

  private Set<String> referenced() {
    Set<String> ids = new HashSet<>(blobsOfRuns.get());
    ids.addAll(WeightsBlobs.referenced());
    for (DatasetTable.DatasetRow row : stores.datasets().allWithQuorum()) {
      ids.add(row.view().id());
      catalog.intactManifest(row.view().id()).ifPresent(manifest -> ids.addAll(manifest.blobs()));
    }
    return ids;
  }

  /** An import stores the model and the history before the journal knows the run. */
  private List<String> histories(Instant until) {
    Set<String> ids = new HashSet<>(stores.history().runIds());
    stores.blobs().all().stream()
        .filter(blob -> blob.storedAt().isAfter(until))
        .forEach(blob -> ids.remove(runOf(blob)));
    return ids.stream().filter(id -> journal.registry().find(id).isEmpty()).toList();
  }

  private static String runOf(BlobRecord blob) {
    return blob.attributes().getOrDefault(BlobRecord.RUN, "");
  }

  private Set<String> manifestsAmong(List<BlobRecord> found) {
    return found.stream()
        .filter(blob -> catalog.manifestIn(blob).isPresent())
        .map(BlobRecord::id)
        .collect(Collectors.toSet());
  }

  private static Leftovers count(
      List<BlobRecord> found,
      Set<String> manifests,
      List<String> fragments,
      List<String> histories) {
    return new Leftovers(
        (int) found.stream().filter(blob -> blob.kind() == BlobKind.MODEL).count(),
        (int) found.stream().filter(blob -> manifests.contains(blob.id())).count(),
        found.size(),
        found.stream().mapToLong(BlobRecord::storedBytes).sum(),
        fragments.size(),
        histories.size());
  }
}
