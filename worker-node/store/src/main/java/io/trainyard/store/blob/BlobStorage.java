package io.trainyard.store.blob;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Where the {@link BlobStore} keeps records and bytes. A read repairs damage if it can, and else
 * throws a {@link CorruptBlobException}. Blocking; other failures are TrainyardExceptions, too.
 * Thread-safe.
 */
public interface BlobStorage {
  /** Returns the name in lower case, for metrics. */
  String name();

  /** Number of copies of each blob when all are up. */
  int replicas();

  /** Repeats an idempotent read while the storage is only slow. */
  default <T> T patiently(Supplier<T> request) {
    return request.get();
  }

  /** Returns empty only if there certainly is no such blob. */
  Optional<BlobRecord> find(String id);

  /** May miss a blob while replicas are down. */
  Optional<BlobRecord> findQuickly(String id);

  /** Stores the bytes of a blob; returns false if they have too few replicas. */
  boolean writeBytes(String id, BlobContent stored) throws IOException;

  /** Call it after the bytes are stored. Returns the record as it was written. */
  BlobRecord writeRecord(BlobRecord blob);

  /** The stored bytes, which may still have another hash. For blobs that fit in memory. */
  Optional<EncodedBlob> read(String id);

  /** The correct bytes of a blob whose hash was wrong. For blobs that fit in memory. */
  EncodedBlob repair(BlobRecord blob);

  /** Copies an uncompressed blob of any size, and checks its hash at the end. */
  void copyTo(BlobRecord blob, OutputStream out) throws IOException;

  /** Checks the hash of an uncompressed blob of any size. */
  void verify(BlobRecord blob);

  /** Reads an uncompressed blob of any size; gives no byte that fails a checksum. */
  InputStream open(BlobRecord blob);

  /** Deletes the record first: a blob with a record is complete. */
  void remove(String id);

  /** The file with the stored bytes of a blob, if the storage keeps it in one. */
  default Optional<Path> fileOf(String id) {
    return Optional.empty();
  }

  /** Restores the records of intact bytes without one, if the two are kept in different places. */
  default void restoreRecords() {}

  BlobRecords records();

  BlobBytes bytes();
}
