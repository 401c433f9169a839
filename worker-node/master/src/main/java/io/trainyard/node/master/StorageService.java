package io.trainyard.node.master;

import io.trainyard.contract.cluster.StorageReport;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.service.Storage;
import io.trainyard.node.weights.WeightsBlobs;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.BlobStore;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds up the blobs, and deletes unused encoders, which can be fetched again. */
public record StorageService(
    BlobStore blobs,
    Supplier<RunRegistry> registry,
    Supplier<Predicate<BlobRecord>> awaitingDeletion)
    implements Storage {
  private static final Logger LOG = LoggerFactory.getLogger(StorageService.class);

  @Override
  public StorageReport report() {
    List<BlobRecord> stored = blobs.all();
    Predicate<BlobRecord> deleted = deleted();
    List<BlobRecord> all = stored.stream().filter(deleted.negate()).toList();
    Predicate<BlobRecord> unused = unusedWeights();
    long unusedBytes = bytes(all, unused);
    return new StorageReport(
        bytes(
            all,
            blob ->
                blob.kind() == BlobKind.CHUNK
                    || (blob.kind() == BlobKind.MANIFEST && !isOfRun(blob))),
        bytes(
            all,
            blob ->
                blob.kind() == BlobKind.MODEL
                    || (blob.kind() == BlobKind.MANIFEST && isOfRun(blob))),
        bytes(all, blob -> blob.kind() == BlobKind.CHECKPOINT),
        bytes(all, blob -> blob.kind() == BlobKind.WEIGHTS) - unusedBytes,
        unusedBytes,
        bytes(stored, deleted));
  }

  /** While the journal cannot be read, the garbage collection deletes nothing either. */
  private Predicate<BlobRecord> deleted() {
    try {
      return awaitingDeletion.get();
    } catch (TrainyardException e) {
      LOG.atInfo().log("Deleted data counts as stored: {}", e.getMessage());
      return blob -> false;
    }
  }

  @Override
  public StorageReport free() {
    blobs.all().stream().filter(unusedWeights()).forEach(blob -> blobs.remove(blob.id()));
    return report();
  }

  /** Weights that only a newer version knows are in use, as far as this one can tell. */
  private Predicate<BlobRecord> unusedWeights() {
    Set<String> unused = new HashSet<>(WeightsBlobs.referenced());
    registry
        .get()
        .newestFirst()
        .flatMap(run -> run.spec().encoder().stream())
        .distinct()
        .flatMap(encoder -> encoder.files().stream())
        .forEach(file -> unused.remove(file.sha256()));
    return blob ->
        blob.kind() == BlobKind.WEIGHTS
            && unused.contains(blob.id())
            && !blob.attributes().containsKey(WeightsBlobs.UPLOADED);
  }

  private static boolean isOfRun(BlobRecord blob) {
    return blob.attributes().containsKey(BlobRecord.RUN);
  }

  private static long bytes(List<BlobRecord> all, Predicate<BlobRecord> counted) {
    return all.stream().filter(counted).mapToLong(BlobRecord::storedBytes).sum();
  }
}
