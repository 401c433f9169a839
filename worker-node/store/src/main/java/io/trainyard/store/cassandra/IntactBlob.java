package io.trainyard.store.cassandra;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.blob.EncodedBlob;
import io.trainyard.store.cassandra.BlobPartTable.StoredPart;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A blob that can be read although some replicas may still be damaged: it takes each part from a
 * replica that has the correct bytes. Blocking.
 *
 * @param partHashes the SHA-256 of the correct bytes of each part
 * @param replicas those that can be read
 */
record IntactBlob(BlobRecord blob, List<String> partHashes, List<PartReplicas.Replica> replicas) {
  private static final Logger log = LoggerFactory.getLogger(IntactBlob.class);

  /** A read from one node may return the damaged copy of another one, but hardly three times. */
  private static final int MAX_ROUNDS = 3;

  IntactBlob {
    partHashes = List.copyOf(partHashes);
    replicas = List.copyOf(replicas);
  }

  /**
   * Reads up to {@value BlobPartTable#PARTS_PER_READ} parts.
   *
   * @throws TrainyardException CASSANDRA_UNAVAILABLE if their correct bytes cannot be read now
   */
  List<ByteBuffer> read(int from) {
    int wanted = Math.min(BlobPartTable.PARTS_PER_READ, blob.parts() - from);
    Map<Integer, ByteBuffer> found = new TreeMap<>();
    for (int round = 1; round <= MAX_ROUNDS; round++) {
      for (PartReplicas.Replica replica : replicas) {
        addCorrect(replica, from, found);
        if (found.size() == wanted) {
          return List.copyOf(found.values());
        }
      }
    }
    throw new TrainyardException(
        ErrorCode.CASSANDRA_UNAVAILABLE,
        "The intact copy of blob %s cannot be read now. Try again.".formatted(blob.id()));
  }

  private void addCorrect(PartReplicas.Replica replica, int from, Map<Integer, ByteBuffer> found) {
    try {
      replica.read(from).entrySet().stream()
          .filter(part -> isCorrect(part.getKey(), part.getValue()))
          .forEach(part -> found.put(part.getKey(), part.getValue().bytes()));
    } catch (TrainyardException e) {
      log.atDebug().setCause(e).log("A replica cannot be read");
    }
  }

  private boolean isCorrect(int part, StoredPart stored) {
    return part < blob.parts() && Checksums.sha256(stored.bytes()).equals(partHashes.get(part));
  }

  /** Reads all stored bytes; only for blobs that fit in memory. */
  EncodedBlob readAll() {
    ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(blob.storedBytes()));
    for (int from = 0; from < blob.parts(); from += BlobPartTable.PARTS_PER_READ) {
      for (ByteBuffer part : read(from)) {
        bytes.put(part.duplicate());
      }
    }
    return new EncodedBlob(blob.id(), blob.codec(), bytes.flip());
  }
}
