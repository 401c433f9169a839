package io.trainyard.store.cassandra;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.cassandra.BlobPartTable.StoredPart;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads each replica of a blob separately, a few parts at a time, and remembers the hashes of the
 * parts instead of their bytes. Blocking. Not thread-safe.
 */
final class ReplicaScan {
  private static final Logger log = LoggerFactory.getLogger(ReplicaScan.class);

  private final BlobRecord blob;
  private final int expectedCopies;
  private final List<ReplicaCopy> copies = new ArrayList<>();

  /** Combines one valid copy of each part, for a blob that no replica has as a whole. */
  private final WholeBlobCheck combined;

  private ReplicaScan(BlobRecord blob, PartReplicas nodes) {
    this.blob = blob;
    this.combined = new WholeBlobCheck(blob);
    for (PartReplicas.Replica replica : nodes.replicasOf(blob.id())) {
      copies.add(new ReplicaCopy(replica, new WholeBlobCheck(blob), new HashMap<>()));
    }
    this.expectedCopies = Math.max(copies.size(), nodes.replicas());
  }

  static ReplicaScan of(BlobRecord blob, PartReplicas nodes) {
    ReplicaScan scan = new ReplicaScan(blob, nodes);
    for (int from = 0; from < blob.parts(); from += BlobPartTable.PARTS_PER_READ) {
      scan.readParts(from);
    }
    return scan;
  }

  private record ScannedPart(String hash, boolean hasValidChecksum, long writtenAt) {}

  private record ReplicaCopy(
      PartReplicas.Replica replica, WholeBlobCheck whole, Map<Integer, ScannedPart> parts) {
    /** Returns the parts with valid checksums. */
    Map<Integer, ByteBuffer> read(int from, int end) {
      Map<Integer, ByteBuffer> valid = new HashMap<>();
      // A blob may once have had more parts.
      new TreeMap<>(replica.read(from))
          .headMap(end)
          .forEach((part, stored) -> {
            add(part, stored);
            if (stored.hasValidChecksum()) {
              valid.put(part, stored.bytes());
            }
          });
      return valid;
    }

    private void add(int part, StoredPart stored) {
      String hash = whole.add(stored.bytes());
      parts.put(part, new ScannedPart(hash, stored.hasValidChecksum(), stored.writtenAt()));
    }

    boolean isIntact(int part, String hash) {
      ScannedPart found = parts.get(part);
      return found != null && found.hasValidChecksum() && found.hash().equals(hash);
    }

    long writtenAt(int part) {
      ScannedPart found = parts.get(part);
      return found == null ? 0 : found.writtenAt();
    }
  }

  private void readParts(int from) {
    Map<Integer, ByteBuffer> valid = new TreeMap<>();
    for (ReplicaCopy copy : List.copyOf(copies)) {
      try {
        valid.putAll(copy.read(from, blob.parts()));
      } catch (TrainyardException e) {
        copies.remove(copy);
        log.atDebug().setCause(e).log("A replica cannot be read");
      }
    }
    valid.values().forEach(combined::add);
  }

  /** Number of replicas that were read to the end. */
  int copies() {
    return copies.size();
  }

  boolean everyNodeAnswered() {
    return copies.size() == expectedCopies;
  }

  /**
   * Takes the parts of an intact replica, or else all parts with valid checksums. Call it once.
   *
   * @return empty if neither are the whole blob
   */
  Optional<IntactBlob> findIntact() {
    return Stream.concat(copies.stream().map(ReplicaCopy::whole), Stream.of(combined))
        .flatMap(check -> check.finish().stream())
        .findFirst()
        .map(hashes -> new IntactBlob(blob, hashes, readable()));
  }

  private List<PartReplicas.Replica> readable() {
    return copies.stream().map(ReplicaCopy::replica).toList();
  }

  /** Returns whether a replica lacks the correct bytes of a part, or their checksum. */
  boolean isDamaged(int part, String correctHash) {
    return copies.stream().anyMatch(copy -> !copy.isIntact(part, correctHash));
  }

  /** The newest timestamp of a part in microseconds; 0 if no replica has the part. */
  long newestWriteTime(int part) {
    return copies.stream().mapToLong(copy -> copy.writtenAt(part)).max().orElse(0);
  }
}
