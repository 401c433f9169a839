package io.trainyard.node.dataset;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.cache.BlobCache;
import io.trainyard.node.dataset.stored.DatasetCatalog;
import io.trainyard.store.blob.BlobStore;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the chunks of a removed or failed dataset that no other one has. Waits until no dataset
 * is being stored, as new chunks have no reference yet. Safe for use by any thread.
 */
public final class ChunkGarbageCollector {
  private static final Logger log = LoggerFactory.getLogger(ChunkGarbageCollector.class);
  private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(30);

  private final DatasetCatalog catalog;
  private final BlobStore blobs;
  private final BlobCache cache;
  private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock(true);

  ChunkGarbageCollector(DatasetCatalog catalog, BlobStore blobs, BlobCache cache) {
    this.catalog = catalog;
    this.blobs = blobs;
    this.cache = cache;
  }

  static List<String> chunkIds(DatasetManifest manifest) {
    return Stream.of(manifest.training(), manifest.validation(), manifest.test())
        .map(DatasetSplit::chunks)
        .flatMap(List::stream)
        .toList();
  }

  /** Runs work that stores chunks, while none are deleted. */
  public <T> T withStoringLock(Supplier<T> work) {
    lock.readLock().lock();
    try {
      return work.get();
    } finally {
      lock.readLock().unlock();
    }
  }

  /** Runs work that deletes chunks, while none are stored. Throws BUSY after a timeout. */
  void withRemovalLock(Runnable work) {
    if (!lockForRemoval()) {
      throw new TrainyardException(
          ErrorCode.BUSY, "A dataset is being stored. Try again when it is done.");
    }
    try {
      work.run();
    } finally {
      lock.writeLock().unlock();
    }
  }

  private boolean lockForRemoval() {
    try {
      return lock.writeLock().tryLock(LOCK_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /**
   * Deletes the chunks among these that no dataset references; call it within {@link
   * #withRemovalLock}. Throws if the references are not known.
   */
  void collect(Collection<String> chunks) {
    Set<String> orphans = new LinkedHashSet<>(chunks);
    orphans.removeAll(catalog.referencedBlobs());
    orphans.removeAll(catalog.chunksOfLostDatasets());
    for (String orphan : orphans) {
      blobs.remove(orphan);
      var _ = cache.evict(orphan);
    }
    log.atInfo()
        .addKeyValue("removed", orphans.size())
        .addKeyValue("kept", chunks.size() - orphans.size())
        .log("Unreferenced chunks were deleted");
  }

  /** Like {@link #collect}, but leaves the chunks to the garbage collector if that fails. */
  void tryCollect(Collection<String> chunks) {
    postponeOnFailure(chunks, () -> collect(chunks));
  }

  private void postponeOnFailure(Collection<String> chunks, Runnable collection) {
    try {
      collection.run();
    } catch (TrainyardException e) {
      log.atWarn()
          .addKeyValue("chunks", chunks.size())
          .log("Unreferenced chunks are left to the garbage collector: {}", e.getMessage());
      discard(chunks);
    }
  }

  private void discard(Collection<String> chunks) {
    try {
      chunks.forEach(blobs::discard);
    } catch (TrainyardException e) {
      log.warn("Unreferenced chunks stay until `trainyard prune`: {}", e.getMessage());
    }
  }

  /** Deletes the chunks of a failed ingest, or leaves them to the garbage collector. */
  public void collectAfterFailure(Collection<String> chunks) {
    if (!chunks.isEmpty()) {
      postponeOnFailure(chunks, () -> withRemovalLock(() -> collect(chunks)));
    }
  }
}
