package io.trainyard.node.dataset;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.dataset.DatasetPublisher.PublishedDataset;
import io.trainyard.node.dataset.DatasetStoringProgress.ActiveIngest;
import io.trainyard.node.dataset.stored.DatasetCatalog;
import io.trainyard.node.dataset.stored.NewDatasetItems;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.blob.CorruptBlobException;
import io.trainyard.store.table.DatasetTable;
import io.trainyard.store.table.DatasetTable.DatasetRow;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.io.function.IOFunction;
import org.jspecify.annotations.Nullable;

/**
 * Ingests a source: packs, stores and publishes it, unless it is stored already. Concurrent calls
 * with the same source store it once. Blocking. Safe for use by any thread.
 */
final class DatasetStorer {
  private final DatasetTable table;
  private final DatasetCatalog catalog;
  private final BlobStore blobs;
  private final DatasetPacker packer;
  private final DatasetPublisher publisher;
  private final ChunkGarbageCollector collector;
  private final FreeDiskCheck disk;
  private final DatasetStoringProgress datasetStoringProgress;
  private final KeyedLocks sourceLocks = new KeyedLocks();

  DatasetStorer(
      DatasetTable table,
      DatasetCatalog catalog,
      BlobStore blobs,
      DatasetPublisher publisher,
      ChunkGarbageCollector collector,
      FreeDiskCheck disk,
      DatasetStoringProgress datasetStoringProgress) {
    this.table = table;
    this.catalog = catalog;
    this.blobs = blobs;
    this.packer =
        new DatasetPacker(raw -> blobs.put(BlobKind.CHUNK, ByteBuffer.wrap(raw), Map.of()));
    this.publisher = publisher;
    this.collector = collector;
    this.disk = disk;
    this.datasetStoringProgress = datasetStoringProgress;
  }

  /** Stores what one source contains. Used by one thread. */
  final class Ingest implements StoreProgressListener {
    private final @Nullable String person;
    private final String name;
    private final String digest;
    private final ActiveIngest progress;
    private final List<String> storedChunks = new ArrayList<>();

    private Ingest(@Nullable String person, String name, String digest) {
      this.person = person;
      this.name = name;
      this.digest = digest;
      this.progress = datasetStoringProgress.start(name);
    }

    StoreProgressListener progress() {
      return progress;
    }

    PublishedDataset storeItems(NewDatasetItems input) throws IOException {
      return publisher.publish(
          name, input.details(), packer.store(input, storedChunks, this).by(person), digest);
    }

    PublishedDataset storeChunks(ImportableDataset dataset) throws IOException {
      return publisher.publish(
          name, dataset.details(), packer.copyChunks(dataset, storedChunks, this), digest);
    }

    /** Checks the free space with each chunk, as the disk may fill up meanwhile. */
    @Override
    public void stored(long items, long of) {
      disk.check();
      progress.stored(items, of);
    }
  }

  /**
   * Ingests a source, or finds the dataset that it gave before, which then has this name, too.
   *
   * @param person whose dataset it becomes; another person's is never found
   * @param content identifies the source
   * @param source opens the source and passes its content to the ingest; called only if it is not
   *     stored yet
   */
  PublishedDataset ingest(
      @Nullable String person,
      String name,
      String content,
      IOFunction<Ingest, PublishedDataset> source) {
    String digest = person == null ? content : content + " of " + person;
    return sourceLocks.withLock(
        digest,
        () ->
            findStored(digest)
                .flatMap(view -> withName(view, name, digest))
                .map(view -> new PublishedDataset(view, true))
                .orElseGet(() -> ingestNew(person, name, digest, source)));
  }

  /** Returns empty if the dataset was removed meanwhile. */
  private Optional<DatasetView> withName(DatasetView view, String name, String digest) {
    return view.hasName(name)
        ? Optional.of(view)
        : collector.withStoringLock(() -> publisher.addName(view.id(), name, digest));
  }

  private Optional<DatasetView> findStored(String digest) {
    return table.all().stream()
        .filter(row -> row.sources().contains(digest))
        .map(DatasetRow::view)
        .filter(this::isComplete)
        .findFirst();
  }

  /** A dataset with missing or damaged chunks is ingested again. */
  private boolean isComplete(DatasetView view) {
    try {
      return isIntact(view.id())
          && catalog.manifest(view.id()).blobs().stream().allMatch(this::isIntact);
    } catch (TrainyardException e) {
      if (e.code() == ErrorCode.CASSANDRA_UNAVAILABLE || e instanceof CorruptBlobException) {
        return false;
      }
      throw e;
    }
  }

  private boolean isIntact(String blob) {
    return blobs.find(blob).filter(row -> !row.isDamaged()).isPresent();
  }

  private PublishedDataset ingestNew(
      @Nullable String person,
      String name,
      String digest,
      IOFunction<Ingest, PublishedDataset> source) {
    disk.check();
    Ingest ingest = new Ingest(person, name, digest);
    try (ingest.progress) {
      return collector.withStoringLock(() -> open(source, ingest));
    } catch (RuntimeException e) {
      collector.collectAfterFailure(ingest.storedChunks);
      throw e;
    }
  }

  private PublishedDataset open(IOFunction<Ingest, PublishedDataset> source, Ingest ingest) {
    try {
      return source.apply(ingest);
    } catch (IOException e) {
      throw disk.unreadable(e);
    }
  }
}
