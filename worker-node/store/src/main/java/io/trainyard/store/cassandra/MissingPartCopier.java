package io.trainyard.store.cassandra;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.cassandra.BlobPartTable.StoredPart;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Copies the parts of a blob from a quorum to all of its replicas, a few at a time, because a model
 * or checkpoint may be larger than the heap. Blocking.
 *
 * @param repair repairs the damaged replicas of a blob; throws if none is intact
 */
record MissingPartCopier(PartReplicas nodes, Function<String, IntactBlob> repair) {

  /** Checks the whole blob before it writes anything, because it could spread damaged bytes. */
  void copyToAllReplicas(BlobRecord blob) {
    List<String> hashes = findPartHashes(blob);
    for (int from = 0; from < blob.parts(); from += BlobPartTable.PARTS_PER_READ) {
      Map<Integer, StoredPart> stored = nodes.readStoredParts(blob.id(), from);
      int end = Math.min(from + BlobPartTable.PARTS_PER_READ, blob.parts());
      for (int part = from; part < end; part++) {
        copy(blob.id(), part, stored.get(part), hashes.get(part));
      }
    }
  }

  private List<String> findPartHashes(BlobRecord blob) {
    WholeBlobCheck whole = new WholeBlobCheck(blob);
    for (int from = 0; from < blob.parts(); from += BlobPartTable.PARTS_PER_READ) {
      new TreeMap<>(nodes.readStoredParts(blob.id(), from))
          .headMap(blob.parts())
          .values()
          .forEach(part -> whole.add(part.bytes()));
    }
    return whole.finish().orElseGet(() -> repair.apply(blob.id()).partHashes());
  }

  /** Writes with the timestamp that it read, so it never reverts a newer write or deletion. */
  private void copy(String id, int part, @Nullable StoredPart stored, String hash) {
    if (stored == null || !Checksums.sha256(stored.bytes()).equals(hash)) {
      throw new TrainyardException(
          ErrorCode.INTERNAL, "Part %d of blob %s is still damaged.".formatted(part, id));
    }
    nodes.writeWithQuorum(id, part, stored.bytes(), stored.writtenAt());
  }
}
