package io.trainyard.store.blob;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** The blobs that nothing references and nobody gave up. Only the user deletes them. Blocking. */
public record LeftoverBlobs(BlobStore store, BlobRetention retention) {

  /** Returns the oldest first. It reads the references last, so they cover every listed blob. */
  public List<BlobRecord> find(Supplier<Set<String>> references) {
    List<BlobRecord> all = store.allWithRestored();
    Set<String> referenced = references.get();
    return all.stream()
        .filter(blob -> !referenced.contains(blob.id()) && !retention.isGivenUp(blob))
        .sorted(Comparator.comparing(BlobRecord::storedAt))
        .toList();
  }

  /** The ids that have bytes or embeddings, but no record, and were not written after this time. */
  public List<String> fragments(Instant until) {
    Set<String> ids = new HashSet<>(store.embeddings().rows().chunkIds());
    ids.addAll(bytes().ids());
    store.all().forEach(blob -> ids.remove(blob.id()));
    long limit = TimestampedBlobRecord.toMicros(until);
    return ids.stream().filter(id -> bytes().newestWriteTime(id) <= limit).toList();
  }

  public void deleteFragment(String id, Instant until) {
    bytes().deleteWrittenUntil(id, TimestampedBlobRecord.toMicros(until));
    store.embeddings().rows().delete(id);
  }

  /** Keeps those that were stored again since they were listed, and returns the others. */
  public List<BlobRecord> delete(List<BlobRecord> blobs) {
    blobs.forEach(blob -> store.release(blob.id()));
    List<BlobRecord> deleted = new ArrayList<>();
    for (BlobRecord blob : blobs) {
      Optional<TimestampedBlobRecord> marked =
          store
              .storage()
              .records()
              .findWithQuorum(blob.id())
              .filter(now -> now.unreferencedSince().isPresent())
              .filter(now -> now.blob().storedAt().equals(blob.storedAt()));
      if (marked.isPresent()) {
        store.deleteMarked(marked.get());
        deleted.add(blob);
      }
    }
    return deleted;
  }

  private BlobBytes bytes() {
    return store.storage().bytes();
  }
}
