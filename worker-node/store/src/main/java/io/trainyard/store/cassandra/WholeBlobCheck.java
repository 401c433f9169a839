package io.trainyard.store.cassandra;

import io.trainyard.store.blob.BlobCompression;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.blob.EncodedBlob;
import io.trainyard.system.file.Digests;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * Takes the parts of a blob in order and tells whether together they are the blob. Holds only
 * hashes of an uncompressed blob, which may be larger than the heap. Not thread-safe.
 */
final class WholeBlobCheck {
  private final BlobRecord blob;
  private final MessageDigest digest = Digests.sha256();
  private final ByteArrayOutputStream compressed = new ByteArrayOutputStream();
  private final List<String> partHashes = new ArrayList<>();

  WholeBlobCheck(BlobRecord blob) {
    this.blob = blob;
  }

  /** Adds the next part and returns its SHA-256. */
  String add(ByteBuffer part) {
    if (blob.codec() == BlobCompression.NONE) {
      digest.update(part.duplicate());
    } else {
      compressed.writeBytes(Checksums.toArray(part));
    }
    String hash = Checksums.sha256(part);
    partHashes.add(hash);
    return hash;
  }

  /** Returns the SHA-256 of each part; empty if a part is missing or the whole has another hash. */
  Optional<List<String>> finish() {
    return partHashes.size() == blob.parts() && isIntact()
        ? Optional.of(List.copyOf(partHashes))
        : Optional.empty();
  }

  private boolean isIntact() {
    if (blob.codec() == BlobCompression.NONE) {
      return HexFormat.of().formatHex(digest.digest()).equals(blob.id());
    }
    ByteBuffer stored = ByteBuffer.wrap(compressed.toByteArray());
    return stored.remaining() <= blob.storedBytes()
        && new EncodedBlob(blob.id(), blob.codec(), stored).raw().isPresent();
  }
}
